// The frame of a page for somebody who is not let in yet: one column, and the language.
import type { ComponentChildren } from "preact";
import { say } from "../words/common.ts";
import { language, setLanguage } from "../words/language.ts";

export function Frame({ children }: { children: ComponentChildren }) {
  const other = language() === "zh" ? "en" : "zh";
  return (
    <div class="shell entrance">
      <header>
        <span class="brand">
          <img class="mark" src="/icon.svg" alt="" />
          Caduceus
        </span>
        <button type="button" class="plain" lang={other === "zh" ? "zh-CN" : "en"} onClick={() => setLanguage(other)}>
          {say("other_language")}
        </button>
      </header>
      <main id="main">{children}</main>
    </div>
  );
}
