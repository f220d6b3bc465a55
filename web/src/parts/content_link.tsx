// Leads to the bytes of a record or a file: at the program on a computer, or in this browser's own wallet.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { contentAddress, inBrowser } from "../api.ts";
import { save } from "../save.ts";
import { Button } from "./button.tsx";
import { Icon } from "./icon.tsx";

// Returns the address for a picture or a frame, once there is one.
export function useContentAddress(what: string): { address?: string; error?: string } {
  const [found, setFound] = useState({});
  useEffect(() => {
    const made = inBrowser?.file(what).then(URL.createObjectURL);
    made?.then(
      (address) => setFound({ address }),
      (reason: Error) => setFound({ error: reason.message }),
    );
    return () => void made?.then(URL.revokeObjectURL, () => {});
  }, [what]);
  return inBrowser ? found : { address: contentAddress(what) };
}

export function Download({ what, kind, children }: { what: string; kind?: "main"; children: ComponentChildren }) {
  if (inBrowser)
    return (
      <Button kind={kind} icon="download" onPress={() => inBrowser!.file(what).then((file) => save(file, file.name))}>
        {children}
      </Button>
    );
  return (
    <a class={`button ${kind ?? ""}`} href={contentAddress(what, { download: true })} download>
      <Icon name="download" />
      {children}
    </a>
  );
}
