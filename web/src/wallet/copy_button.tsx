import { useState } from "preact/hooks";
import { Button } from "../parts/index.ts";
import { say } from "../words/wallet.ts";

// Copies a text. Where the browser refuses, it shows the text for copying by hand.
export function CopyButton({ text, children }: { text: string; children: string }) {
  const [outcome, setOutcome] = useState<"copied" | "refused">();
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setOutcome("copied");
    } catch {
      setOutcome("refused");
    }
  };
  return (
    <>
      <Button icon={outcome === "copied" ? "good" : undefined} onPress={copy}>
        {outcome === "copied" ? say("copied") : children}
      </Button>
      {outcome === "refused" && (
        <label class="field">
          {say("copy_by_hand")}
          <textarea readOnly value={text} onFocus={(event) => event.currentTarget.select()} />
        </label>
      )}
    </>
  );
}
