// Patients' cards that were handed over since the page was opened. A card says whose it is before anything is sent.
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import { upload } from "../api.ts";
import { Icon, type IconName, useWork, WorkNews } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { go } from "../route.ts";
import { say } from "../words/doctor.ts";
import { cardInFile, cardInText, type ShownCard } from "./identity.ts";
import { call, type Who } from "./operations.ts";

const cards = new Map<string, File>();

function keep({ owner, card }: ShownCard): string {
  if (card) cards.set(owner, card);
  return owner;
}

// Takes a card, or a photo of its code, and returns whose it is.
export async function takeCard(file: File): Promise<string> {
  const shown = await cardInFile(file);
  if (!shown) throw new Error(say("no_card", { file: file.name }));
  return keep(shown);
}

// Takes what a card's code says, and returns whose it is.
export function takeCode(text: string): string {
  const shown = cardInText(text);
  if (!shown) throw new Error(say("no_card_code"));
  return keep(shown);
}

// Returns how an operation is told whom it is about.
export async function whoIs(patient: string): Promise<Who> {
  const card = cards.get(patient);
  return card ? { patient: await upload(card) } : { known: patient };
}

async function openChart(patient: string): Promise<void> {
  if (cards.has(patient)) await call("meet", { ...(await whoIs(patient)), offline: true });
  go("patients", patient);
  call("meet", { known: patient }).catch(() => {}); // the hospital's register only adds to what the page shows
}

// Takes a patient's card, as a file or by the camera, and goes to her page.
export function CardButtons() {
  const work = useWork();
  const scanned = (text: string) => {
    const patient = takeCode(text);
    void work.run(() => openChart(patient));
  };
  return (
    <>
      <ScanButton onCode={scanned}>{say("scan_card")}</ScanButton>
      <FileButton icon="people" onFile={(file) => void work.run(async () => openChart(await takeCard(file)))}>
        {say("open_card")}
      </FileButton>
      <WorkNews of={work} />
    </>
  );
}

interface FileButtonInput {
  icon: IconName;
  children: ComponentChildren;
  onFile: (file: File) => void;
}

// A button that takes a file: chosen by a press, or dropped on it.
function FileButton({ icon, children, onFile }: FileButtonInput) {
  const field = useRef<HTMLInputElement>(null);
  const take = (files: FileList | null | undefined) => {
    if (files?.[0]) onFile(files[0]);
    field.current!.value = ""; // the same file may be chosen again
  };
  const drop = (event: DragEvent) => {
    event.preventDefault();
    take(event.dataTransfer?.files);
  };
  return (
    <>
      <button type="button" onClick={() => field.current!.click()} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
        <Icon name={icon} />
        <span>{children}</span>
      </button>
      <input ref={field} type="file" hidden onChange={(event) => take(event.currentTarget.files)} />
    </>
  );
}
