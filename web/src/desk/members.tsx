// Who belongs to the consortium, what its members are deciding, and the key by which this hospital votes.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Answer, upload } from "../api.ts";
import type { ConsortiumMembers as Membership, MemberMotionRow as Motion } from "../api_types.ts";
import { type FormDraft, useDraft } from "../drafts/use_draft.tsx";
import { formatDate, formatList, formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import {
  Button,
  Card,
  Choice,
  Details,
  Dialog,
  Facts,
  FileField,
  Form,
  Loading,
  Notice,
  Page,
  Select,
  TextField,
  Tick,
  Troubles,
} from "../parts/index.ts";
import { say } from "../words/members.ts";
import { useMay } from "./account.ts";
import { call, useReport } from "./operations.ts";

interface Part {
  of: Membership;
  ask: (decision: Decision) => void;
}

const naming = (hospital: string) => ({ hospital: hospitalName(hospital) });

const between = 10_000; // ms from one look to the next: what other hospitals decide is no news of this one

export function Members() {
  const { report, again, ...rest } = useReport("members", {});
  const mayChange = useMay("rotate");
  const [decision, setDecision] = useState<Decision>();
  const [said, setSaid] = useState<Said>();
  const [looks, setLooks] = useState(0);
  useEffect(() => {
    const timer = window.setTimeout(() => void again().then(() => setLooks(looks + 1)), between);
    return () => clearTimeout(timer);
  }, [looks, again]);
  const ask = (next: Decision) => {
    setSaid(undefined);
    setDecision(next);
  };
  const close = (answer?: Said) => {
    setDecision(undefined);
    setSaid(answer);
    if (!answer) return;
    window.scrollTo(0, 0); // where the answer stands
    void again();
  };
  return (
    <Page title={say("title")} up={["today"]} lead={report && say("lead", { n: report.members.length, quorum: report.quorum })}>
      <Troubles of={rest} />
      {!report && !rest.error && <Loading />}
      {said && <Troubles of={said} />}
      {said && said.lines.length > 0 && (
        <Notice tone="good">
          <Details summary={say("saved")}>{said.lines.join(" ")}</Details>
        </Notice>
      )}
      {report && (
        <>
          {report.warning && <Troubles of={{ error: report.warning }} />}
          {report.motions.map((one) => (
            <MotionCard key={`${one.action} ${one.hospital} ${one.approvers}`} motion={one} of={report} ask={ask} />
          ))}
          <Seats of={report} ask={ask} />
          {mayChange && report.votes && <OwnKey of={report} ask={ask} />}
          {report.changes.length > 0 && (
            <Details summary={say("changes", { n: report.changes.length })}>
              <Facts of={[...report.changes].reverse().map((one) => [formatTime(one.time), one.sentence])} />
            </Details>
          )}
          {decision && <Decide what={decision} of={report} close={close} />}
        </>
      )}
    </Page>
  );
}

function MotionCard({ motion: { action, hospital, approvers }, of, ask }: Part & { motion: Motion }) {
  const mayChange = useMay("admit");
  const missing = of.quorum - approvers.length;
  const isOurs = approvers.includes(of.self);
  const isJoin = action === "join";
  const approve = (
    <Button kind={isJoin ? "main" : "danger"} onPress={() => ask({ kind: isJoin ? "admit" : "expel", hospital })}>
      {say("approve")}
    </Button>
  );
  const withdraw = <Button onPress={() => ask({ kind: "withdraw", action, hospital })}>{say("withdraw")}</Button>;
  const title = say(!isJoin ? "to_be_expelled" : of.members.includes(hospital) ? "wants_key" : "wants_to_join", naming(hospital));
  return (
    <Card title={title} tone={isJoin ? undefined : "warning"} actions={mayChange && of.votes && (isOurs ? withdraw : approve)}>
      <p>{say("approved_by", { approvers: formatList(approvers.map((one) => hospitalName(one))) })}</p>
      <p>{missing > 0 ? say("missing", { n: missing }) : say(isJoin ? "waits_for_node" : "waits_for_word")}</p>
    </Card>
  );
}

// Says since when a hospital has its seat, and its key.
function since(hospital: string, { changes }: Membership): string {
  const own = changes.filter((one) => one.hospital === hospital);
  const [first, last] = [own[0], own.at(-1)];
  const member = first?.action === "join" ? say("admitted", { date: formatDate(first.time) }) : say("founder");
  if (!last || (last === first && last.action === "join")) return member;
  return say("with_new_key", { member, date: formatDate(last.time) });
}

function describe(hospital: string, of: Membership): string {
  const [member, version] = [since(hospital, of), of.versions[hospital]?.split("+")[0]];
  return version ? say("runs", { member, version }) : say("no_answer", { member });
}

function Seats({ of, ask }: Part) {
  const mayChange = useMay("admit");
  const actions = (
    <>
      <Button onPress={() => ask({ kind: "admit" })}>{say("admit")}</Button>
      <Button onPress={() => ask({ kind: "take-over" })}>{say("take_over")}</Button>
      <Button kind="danger" onPress={() => ask({ kind: "expel" })}>
        {say("expel")}
      </Button>
    </>
  );
  return (
    <Card title={say("hospitals")} actions={mayChange && of.votes && actions}>
      <Facts of={of.members.map((one) => [one === of.self ? say("this_one", naming(one)) : hospitalName(one), describe(one, of)])} />
    </Card>
  );
}

function OwnKey({ of, ask }: Part) {
  const actions = (
    <>
      <Button onPress={() => ask({ kind: "rotate" })}>{say("rotate")}</Button>
      {of.rotates !== null && <Button onPress={() => ask({ kind: "call-off" })}>{say("call_off")}</Button>}
    </>
  );
  return (
    <Card title={say("own_key")} actions={actions}>
      <p>{of.rotates === null ? say("own_key_why") : say("planned", { time: formatTime(of.rotates) })}</p>
    </Card>
  );
}

export type Decision =
  | { kind: "admit" | "expel"; hospital?: string } // with a hospital, another member has approved already
  | { kind: "withdraw"; action: Motion["action"]; hospital: string }
  | { kind: "rotate" | "call-off" | "take-over" };

export type Said = Answer<object>;
type Close = (answer?: Said) => void;

// Asks before this hospital gives its word about a member, or about its own key.
function Decide({ what, of, close }: { what: Decision; of: Membership; close: Close }) {
  switch (what.kind) {
    case "admit":
      return <Admit hospital={what.hospital} close={close} />;
    case "expel":
      return <Expel named={what.hospital} of={of} close={close} />;
    case "take-over":
      return <TakeOver of={of} close={close} />;
    case "rotate":
      return <Rotate close={close} />;
    case "call-off":
      return (
        <Question title={say("call_off_title")} send={say("call_off")} work={() => call("rotate", { cancel: true })} close={close}>
          <p>{say("call_off_why")}</p>
        </Question>
      );
    case "withdraw": {
      const { action, hospital } = what;
      const work = () => call(action === "join" ? "admit" : "expel", { hospital, withdraw: true });
      return (
        <Question title={say("withdraw_title", naming(hospital))} send={say("withdraw")} work={work} close={close}>
          <p>{say("withdraw_why")}</p>
        </Question>
      );
    }
  }
}

interface QuestionInput {
  title: string;
  send: string;
  kind?: "danger";
  draft?: FormDraft;
  work: () => Promise<Said>;
  close: Close;
  children: ComponentChildren;
}

function Question({ title, send, kind, draft, work, close, children }: QuestionInput) {
  return (
    <Dialog title={title} onClose={() => close()}>
      <Form send={send} kind={kind} draft={draft} onSend={async () => close(await work())}>
        {children}
      </Form>
    </Dialog>
  );
}

// The page never shows the fingerprint: one that could be copied from it would prove nothing.
function Admit({ hospital, close }: { hospital: string | undefined; close: Close }) {
  const [file, setFile] = useState<File>();
  const [fingerprint, setFingerprint] = useState("");
  const admit = async () => call("admit", file ? { application: await upload(file), fingerprint } : { hospital, fingerprint });
  return (
    <Question title={hospital ? say("admit_title", naming(hospital)) : say("admit")} send={say("approve")} work={admit} close={close}>
      <p>{say("admit_why")}</p>
      {!hospital && <FileField label={say("application")} hint={say("application_hint")} required onFiles={([one]) => setFile(one)} />}
      <TextField label={say("fingerprint")} hint={say("fingerprint_hint")} required isSecret value={fingerprint} onValue={setFingerprint} />
    </Question>
  );
}

// Nobody is chosen beforehand.
function OtherMember({ of, value, onValue }: { of: Membership; value: string; onValue: (hospital: string) => void }) {
  const others = of.members.filter((one) => one !== of.self).map((one) => ({ value: one, label: hospitalName(one) }));
  return <Select label={say("which")} required value={value} options={[{ value: "", label: say("choose") }, ...others]} onValue={onValue} />;
}

function Expel({ named, of, close }: { named: string | undefined; of: Membership; close: Close }) {
  const [hospital, setHospital] = useState(named ?? "");
  const [ticked, setTicked] = useState(""); // the hospital of which the clerk is sure
  const others = of.motions.find((one) => one.action === "expel" && one.hospital === hospital)?.approvers.filter((one) => one !== of.self);
  const missing = of.quorum - 1 - (others?.length ?? 0);
  const expel = async () => {
    if (ticked !== hospital) throw new Error(say("tick_first"));
    return call("expel", { hospital });
  };
  return (
    <Question title={named ? say("expel_title", naming(hospital)) : say("expel")} send={say("expel_now")} kind="danger" work={expel} close={close}>
      <p>{say("expel_why")}</p>
      {!named && <OtherMember of={of} value={hospital} onValue={setHospital} />}
      {hospital && (
        <>
          <Notice tone="warning">{missing > 0 ? say("expelled_later", { ...naming(hospital), n: missing }) : say("expelled_at_once", naming(hospital))}</Notice>
          <Tick label={say("is_decided", naming(hospital))} isTicked={ticked === hospital} onTick={(is) => setTicked(is ? hospital : "")} />
        </>
      )}
    </Question>
  );
}

function TakeOver({ of, close }: { of: Membership; close: Close }) {
  const [hospital, setHospital] = useState("");
  return (
    <Question title={say("take_over")} send={say("agree")} work={() => call("take-over", { hospital })} close={close}>
      <p>{say("take_over_why")}</p>
      <OtherMember of={of} value={hospital} onValue={setHospital} />
    </Question>
  );
}

function Rotate({ close }: { close: Close }) {
  const draft = useDraft("rotate");
  const [when, setWhen] = draft.field<"now" | "day">("when", "now");
  const [day, setDay] = draft.field("day", "");
  const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10); // in UTC, as the node counts days
  const options = [
    { value: "now", label: say("now") },
    { value: "day", label: say("on_a_day") },
  ] as const;
  return (
    <Question title={say("rotate")} send={say("rotate")} draft={draft} work={() => call("rotate", when === "day" ? { on: day } : {})} close={close}>
      <p>{say("rotate_why")}</p>
      <Choice label={say("when")} value={when} options={options} onValue={setWhen} />
      {when === "day" && <TextField label={say("day")} hint={say("day_hint")} type="date" min={tomorrow} required value={day} onValue={setDay} />}
    </Question>
  );
}
