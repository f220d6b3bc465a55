// The allergies and the contact that the patient may add to the emergency card.
import { useState } from "preact/hooks";
import type { CardDetailsOutput } from "../api_types.ts";
import { formatDate, formatDay, formatList } from "../format.ts";
import { Details, Form, Notice, OutageNotice, TextField, Tick } from "../parts/index.ts";
import { say, tell } from "../words/card_details.ts";
import { say as sayTakeOut } from "../words/take_out.ts";
import { call, useReport } from "./operations.ts";

// The card never says that there is no allergy, and never drops one in silence for lack of room.
export function cardLines({ choice, allergies, contact }: CardDetailsOutput, born: string, asOf: number): string[] {
  const shown = allergies.filter((_, i) => i === 0 || allergies.slice(0, i + 1).join(", ").length <= 120);
  const more = allergies.length - shown.length;
  const names = formatList(more > 0 ? [...shown, say("more_allergies", { n: more })] : shown);
  return [
    choice !== "off" && born ? say("card_born", { day: formatDay(born) }) : "",
    names && say("card_allergies", { names, day: formatDate(asOf) }),
    contact && say("card_contact", { contact }),
  ].filter(Boolean);
}

export function useCardDetails() {
  const { report: held, error } = useReport("emergency-details", { offline: true });
  const details = useReport("emergency-details", held?.incomplete ? {} : undefined).report ?? held;
  const { report: status } = useReport("status", { offline: true });
  const asOf = (status?.is_outdated && status.last_sync) || Date.now();
  return { details, isKnown: !!details || !!error, lines: details ? cardLines(details, status?.born ?? "", asOf) : [] };
}

export function CardDetails({ of: details }: { of: CardDetailsOutput }) {
  const [edited, setEdited] = useState<Pick<CardDetailsOutput, "choice" | "contact">>();
  const { choice, contact } = edited ?? details;
  const send = () => call("emergency-set-details", { allergies: choice, ...(contact ? { contact } : { "no-contact": true }) });
  const sensitive = formatList(details.sensitive);
  const omitted = details.choice === "on" && sensitive;
  return (
    <>
      {(details.outdated || omitted) && (
        <Notice tone="warning">
          {details.outdated && <p>{sayTakeOut("card_outdated")}</p>}
          {omitted && <p>{tell("card_lacks", { names: omitted })}</p>}
        </Notice>
      )}
      {details.adopted && <Notice>{say("card_adopted")}</Notice>}
      {details.incomplete && <OutageNotice effect="records">{say("card_incomplete")}</OutageNotice>}
      {details.choice !== "off" && details.allergies.length === 0 && !sensitive && <Notice>{say("card_no_allergy")}</Notice>}
      <Details summary={say("card_details")}>
        <Form send={say("card_save")} onSend={send}>
          <p>{say("card_public")}</p>
          <Tick label={say("card_tick")} isTicked={choice !== "off"} onTick={(is) => setEdited({ contact, choice: is ? "on" : "off" })} />
          {choice !== "off" && sensitive && (
            <Tick
              label={say("card_tick_all")}
              isTicked={choice === "all"}
              onTick={(is) => setEdited({ contact, choice: is ? "all" : "on" })}
            />
          )}
          <TextField
            label={say("contact")}
            hint={say("contact_hint")}
            required={false}
            value={contact}
            onValue={(text) => setEdited({ choice, contact: text })}
            mostBytes={240}
          />
        </Form>
      </Details>
    </>
  );
}
