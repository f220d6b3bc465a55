// The doctor himself: whether his licence holds, his PIN for emergencies, and what waits to be sent.
import { useState } from "preact/hooks";
import type { TokenRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatDate, formatList, formatTime } from "../format.ts";
import { doctorName, hospitalName } from "../names.ts";
import { Button, Card, Details, Facts, Form, List, Loading, Notice, Page, Select, TextField, Tick, Troubles } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { say as sayLater, tell as tellLater } from "../words/doctor_later.ts";
import { patientName } from "./names.tsx";
import { call, useReport } from "./operations.ts";

export function Agent() {
  const { report, again, ...rest } = useReport("status", {});
  return (
    <Page title={say("you")}>
      <Troubles of={{ ...rest, troubles: [...(report?.warnings ?? []), ...rest.troubles] }} />
      {!report && !rest.error && <Loading />}
      {report && (
        <Card title={doctorName(report.identity)}>
          <Facts
            of={[
              [sayLater("hospital"), hospitalName(report.hospital)],
              [sayLater("licence_until"), formatDate(report.expires)],
              [sayLater("to_be_sent"), report.deliveries + report.letters > 0 && sayLater("things_wait", { n: report.deliveries + report.letters })],
            ]}
          />
          <div class="actions">
            <Button
              onPress={async () => {
                await call("sync", { page: true });
                await again();
              }}
            >
              {sayLater("look_now")}
            </Button>
          </div>
        </Card>
      )}
      {report && <Pin hasPin={report.has_pin} onChosen={again} />}
      <Programs />
    </Page>
  );
}

export function Pin({ hasPin, onChosen }: { hasPin: boolean; onChosen: () => Promise<void> }) {
  const [pin, setPin] = useState("");
  const [repeated, setRepeated] = useState("");
  const choose = async () => {
    if (pin !== repeated) throw new Error(sayLater("pins_differ"));
    await call("pin", { pin });
    setPin("");
    setRepeated("");
    await onChosen();
  };
  const form = (
    <Form send={sayLater("choose_pin")} onSend={choose}>
      <TextField label={sayLater("new_pin")} hint={sayLater("new_pin_hint")} type="password" required value={pin} onValue={setPin} />
      <TextField label={sayLater("pin_repeated")} type="password" required value={repeated} onValue={setRepeated} />
    </Form>
  );
  return (
    <Card title={sayLater("pin_title")} tone={hasPin ? undefined : "warning"}>
      <p>{say(hasPin ? "pin_chosen" : "pin_why")}</p>
      {hasPin ? (
        <Details summary={sayLater("pin_forgotten")}>
          <p>{sayLater("pin_forgotten_why")}</p>
          {form}
        </Details>
      ) : (
        form
      )}
    </Card>
  );
}

const rights = ["read", "write", "ask"] as const;

// Other programs, such as the hospital's own, that ask this agent by FHIR: each has a token, and loses it here.
function Programs() {
  const { report, again, ...rest } = useReport("token-list", { offline: true });
  return (
    <Card title={sayLater("programs")}>
      <p>{sayLater("programs_why")}</p>
      <Troubles of={rest} />
      {report && report.tokens.length > 0 && (
        <List of={report.tokens} keyOf={(token) => token.id} each={(token) => <Program of={token} onGone={again} />} />
      )}
      <Details summary={sayLater("let_in")}>
        <NewToken onMade={again} />
      </Details>
    </Card>
  );
}

function Program({ of: token, onGone }: { of: TokenRow; onGone: () => Promise<void> }) {
  const revoke = async () => {
    await call("token-revoke", { token: token.id, offline: true });
    await onGone();
  };
  const patients = useReport("patients", { offline: true }).report?.patients;
  const nameOf = (id: string) => patientName(patients?.find((one) => one.patient === id)?.name);
  const what = formatList(token.may.map((right) => say(`right_${right}`)));
  return (
    <div>
      <strong dir="auto">{token.name}</strong>
      <p>
        {sayLater("may_do", { what })} · <span dir="auto">{token.patients.length > 0 ? formatList(token.patients.map(nameOf)) : token.for}</span>
      </p>
      <p class="quiet">{token.used ? sayLater("used_last", { time: formatTime(token.used) }) : sayLater("never_used")}</p>
      <div class="actions">
        <Button onPress={revoke}>{sayLater("shut_out")}</Button>
      </div>
    </div>
  );
}

function NewToken({ onMade }: { onMade: () => Promise<void> }) {
  const { report } = useReport("patients", { offline: true });
  const draft = useDraft("token-make");
  const [name, setName] = draft.field("name", "");
  const [may, setMay] = draft.field<TokenRow["may"]>("may", ["read"]);
  const [patient, setPatient] = draft.field("patient", "");
  const [made, setMade] = useState<{ name: string; token: string }>();
  const make = async () => {
    const known = patient ? [patient] : undefined;
    setMade((await call("token-make", { name, may: [...may], known, offline: true })).report);
    await onMade();
  };
  const patients = (report?.patients ?? []).map((one) => ({ value: one.patient, label: patientName(one.name) }));
  return (
    <>
      {made && (
        <Notice tone="good">
          <p>{tellLater("token_made", { name: made.name })}</p>
          <p>
            <code class="token">{made.token}</code>
          </p>
          <p>{sayLater("token_made_why")}</p>
        </Notice>
      )}
      <Form send={sayLater("make_token")} draft={draft} onSend={make}>
        <TextField label={sayLater("program_name")} hint={sayLater("program_name_hint")} required mostBytes={64} value={name} onValue={setName} />
        {rights.map((right) => (
          <Tick
            key={right}
            label={sayLater("may_do", { what: say(`right_${right}`) })}
            isTicked={may.includes(right)}
            onTick={(isTicked) => setMay(rights.filter((one) => (one === right ? isTicked : may.includes(one))))}
          />
        ))}
        <Select label={sayLater("of_whom")} value={patient} options={[{ value: "", label: sayLater("of_all") }, ...patients]} onValue={setPatient} />
      </Form>
    </>
  );
}
