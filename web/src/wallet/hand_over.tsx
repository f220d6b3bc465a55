// Gives a child who has come of age their own records: their phone recovers with this code, and then signs this one out.
import { useState } from "preact/hooks";
import { Button, Card, Dialog } from "../parts/index.ts";
import { Qr } from "../parts/qr.tsx";
import { call, type Recovery } from "../patient/operations.ts";
import { say as sayBegin } from "../words/begin.ts";
import { say } from "../words/keys.ts";
import { family, nameOf, type Person } from "./family.ts";
import { unlockAgain } from "./unlock_again.tsx";

export function HandOver({ person }: { person: Person }) {
  const [recovery, setRecovery] = useState<Recovery>();
  if (!person.status?.representative && person === family.people[0]) return null;
  const name = nameOf(person);
  const link = `${location.origin}/wallet`;
  const show = async () => {
    if (!(await unlockAgain())) return;
    const { report, troubles } = await call("recovery", {});
    if (report.places.length === 0) throw new Error(troubles.join(" ") || say("hand_over_offline"));
    setRecovery(report);
  };
  return (
    <Card title={say("hand_over", { name })}>
      <p>{say("hand_over_why", { name })}</p>
      <Button onPress={show}>{say("hand_over_show")}</Button>
      {recovery && (
        <Dialog title={say("hand_over", { name })} onClose={() => setRecovery(undefined)}>
          <ol class="steps">
            <li>
              <p>{say("hand_over_open", { link })}</p>
              <Qr text={link} />
            </li>
            <li>
              <p>{say("hand_over_scan", { button: sayBegin("have_code") })}</p>
              <Qr text={recovery.qr} label={say("hand_over_code")} />
              <p>
                <code>{recovery.code}</code>
              </p>
            </li>
            <li>{say("hand_over_confirm", { button: say("lost_handed_over") })}</li>
          </ol>
        </Dialog>
      )}
    </Card>
  );
}
