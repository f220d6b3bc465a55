// Removes a hospital, or closes the account, once the patient has had the chance to save their records.
import { useState } from "preact/hooks";
import { hospitalName, plainId } from "../names.ts";
import { Card, Form, Loading, Notice, Tick } from "../parts/index.ts";
import { addressOf, go } from "../route.ts";
import { say, tell } from "../words/leaving.ts";
import { DownloadAll } from "./download_all.tsx";
import { HealthLinks, useLinks } from "./health_links.tsx";
import { call, useReport } from "./operations.ts";
import { choiceOf, Standings } from "./standings.tsx";
import { UnwitnessedChoices } from "./unwitnessed.tsx";

// Without a hospital, it is about the account.
function useHasChosen(hospital?: string): boolean {
  const all = useReport("status", { offline: true }).report?.standings ?? [];
  return all.some((one) => choiceOf(one, "close").isMade || (plainId(one.hospital) === hospital && choiceOf(one, "leave").isMade));
}

export function RemoveLink({ hospital }: { hospital: string }) {
  if (useHasChosen(hospital)) return null;
  return (
    <a
      class="button"
      href={addressOf("account", "hospitals", hospital)}
      aria-label={say("remove_named", { hospital: hospitalName(hospital) })}
    >
      {say("remove")}
    </a>
  );
}

export function LeaveForm({ hospital }: { hospital?: string }) {
  const status = useReport("status", { offline: true }).report;
  const hasChosen = useHasChosen(hospital);
  const [hasCopy, setHasCopy] = useState(false);
  const [skipsCopy, setSkipsCopy] = useState(false);
  const hasLinks = useLinks().working.length > 0;
  if (!status) return <Loading />;
  if (hasChosen) return <Standings />;
  if (status.representative) return <Notice>{say("ask_desk")}</Notice>;
  const scope = hospital ? "leave" : "close";
  const send = async () => {
    await (hospital ? call("leave", { hospital, yes: true }) : call("close-account", { yes: true }));
    go("home"); // It says what was confirmed, and has the undo.
  };
  return (
    <>
      <Card title={hospital ? tell("remove_named", { hospital: hospitalName(hospital) }) : say("what_happens")}>
        <p>{say(`${scope}_at_once`)}</p>
        <p>{say(`${scope}_later`)}</p>
        <p>{say("may_undo")}</p>
        <UnwitnessedChoices />
        <UnwitnessedChoices isUndo />
      </Card>
      {hospital && hasLinks && (
        <>
          <Notice tone="warning">{say("links_stay")}</Notice>
          <HealthLinks />
        </>
      )}
      <Card title={say("what_stays")}>
        <p>{say("records_stay")}</p>
        <p>{say("proofs_stay")}</p>
        <p>{say("app_stays")}</p>
      </Card>
      <Card title={say("save_first")}>
        <DownloadAll onSaved={setHasCopy} />
      </Card>
      <Form send={say(hospital ? "remove_now" : "close_account")} kind="danger" onSend={send}>
        {!hasCopy && <Tick label={say("without_copy")} required isTicked={skipsCopy} onTick={setSkipsCopy} />}
      </Form>
    </>
  );
}
