// Whose pages these are. Where a hospital shows them in its house, he signs out here, and the page goes when he has done
// so anywhere.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { inBrowser, me } from "../api.ts";
import { isThere, leave, onSigned } from "../house/calls.ts";
import { useConnection } from "../live.ts";
import { say } from "../words/common.ts";
import { Button } from "./button.tsx";

export function Who({ children }: { children?: ComponentChildren }) {
  const [name, setName] = useState(""); // by which he signed in; empty: he did not have to
  const connection = useConnection();
  useEffect(() => {
    if (inBrowser) return;
    me().then(
      (one) => one.house && setName(one.name),
      () => {}, // the page says that nothing answers
    );
  }, []);
  useEffect(() => (name ? onSigned(() => location.reload()) : undefined), [name]);
  useEffect(() => (name ? isThere() : undefined), [name]);
  useEffect(() => {
    if (name && connection === "locked") location.reload();
  }, [name, connection]);
  if (!name) return children ? <span class="who">{children}</span> : null;
  return (
    <div class="account">
      <a class="who" href="/house">
        {children ?? name}
      </a>
      <Button kind="plain" onPress={leave}>
        {say("sign_out")}
      </Button>
    </div>
  );
}
