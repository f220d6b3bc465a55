// Finds out who an unconscious patient is: by their emergency card, by their card for consent, or by a search.
import { Choice, FileField, TextField, Troubles, useWork, WorkNews } from "../parts/index.ts";
import { ScanButton } from "../parts/scan_button.tsx";
import { textIn } from "../text_in_file.ts";
import { say } from "../words/doctor.ts";
import { takeCard, takeCode } from "./card.tsx";
import { cardInText } from "./identity.ts";
import { usePatient } from "./names.tsx";

export interface Identified {
  patient: string;
  code?: string; // of the emergency card
  search?: { candidates: string[]; troubles: string[] };
}

// Recognises an emergency card, also if its beginning was not typed. The program checks the digits.
export function emergencyCardIn(text: string): Identified | undefined {
  const code = text
    .normalize("NFKC")
    .replace(/\s/g, "")
    .toLowerCase()
    .replace(/^(?=[\da-f]+:\d+:)/, "sos:");
  const [, name, version] = /^sos:([^:]*):?(\d*)/.exec(code) ?? [];
  return name === undefined ? undefined : { patient: `patient:${name}#${version}`, code };
}

// Reads what the code of either card says.
export function identifiedBy(text: string): Identified | undefined {
  return emergencyCardIn(text) ?? (cardInText(text) && { patient: takeCode(text) });
}

type OnWho = (who?: Identified) => void;

function ScanCard({ onWho }: { onWho: OnWho }) {
  return <ScanButton onCode={(code) => onWho(identifiedBy(code) ?? { patient: takeCode(code) })}>{say("scan_emergency_card")}</ScanButton>;
}

export function WhoIsIt({
  text,
  onText,
  onWho,
  onSearch,
}: {
  text: string;
  onText: (text: string) => void;
  onWho: OnWho;
  onSearch: () => void;
}) {
  const work = useWork();
  const take = ([file]: File[]) =>
    work.run(async () => file && onWho(identifiedBy(await textIn(file)) ?? { patient: await takeCard(file) }));
  return (
    <>
      <div class="actions">
        <ScanCard onWho={onWho} />
        <button type="button" onClick={onSearch}>
          {say("no_card_search")}
        </button>
      </div>
      <div class="either">
        <FileField label={say("her_card")} hint={say("her_card_hint")} onFiles={take} />
        <TextField label={say("or_name")} hint={say("or_name_hint")} value={text} onValue={onText} isSecret />
      </div>
      <WorkNews of={work} />
    </>
  );
}

export function IdentifiedPatient({ who, onWho }: { who: Identified; onWho: OnWho }) {
  const { name } = usePatient(who.patient);
  const candidates = who.search?.candidates ?? [];
  return (
    <>
      <div class="her">
        <strong dir="auto">{who.search ? say("search_found", { n: candidates.length }) : name}</strong>
        {who.code && <span>{say("card_is_enough")}</span>}
        {who.code && (
          <button type="button" class="plain" onClick={() => onWho({ patient: who.patient })}>
            {say("use_finger")}
          </button>
        )}
        <button type="button" class="plain" onClick={() => onWho()}>
          {say("somebody_else")}
        </button>
      </div>
      <Troubles of={{ troubles: who.search?.troubles }} />
      {candidates.length > 1 && (
        <Choice
          label={say("try_in_turn")}
          value={who.patient}
          options={candidates.map((value, i) => ({ value, label: say("candidate", { n: i + 1 }) }))}
          onValue={(patient) => onWho({ ...who, patient })}
        />
      )}
      {!who.code && !who.search && (
        <div class="actions">
          <ScanCard onWho={onWho} />
        </div>
      )}
    </>
  );
}
