// Asks before this hospital gives its word about a member, or about its own key.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type Answer, upload } from "../api.ts";
import { Choice, Dialog, FileField, Form, Notice, Select, TextField, Tick } from "../parts/index.ts";
import { say } from "../words/members.ts";
import { call, type Membership, type Motion } from "./operations.ts";

export type Decision =
  | { kind: "admit" | "expel"; hospital?: string } // with a hospital, another member has approved already
  | { kind: "withdraw"; action: Motion["action"]; hospital: string }
  | { kind: "rotate" | "call-off" | "take-over" };

export type Said = Answer<object>;
type Close = (answer?: Said) => void;

export function Decide({ what, of, close }: { what: Decision; of: Membership; close: Close }) {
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
        <Question title={say("withdraw_title", { hospital })} send={say("withdraw")} work={work} close={close}>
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
  work: () => Promise<Said>;
  close: Close;
  children: ComponentChildren;
}

function Question({ title, send, kind, work, close, children }: QuestionInput) {
  return (
    <Dialog title={title} onClose={() => close()}>
      <Form send={send} kind={kind} onSend={async () => close(await work())}>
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
    <Question title={hospital ? say("admit_title", { hospital }) : say("admit")} send={say("approve")} work={admit} close={close}>
      <p>{say("admit_why")}</p>
      {!hospital && <FileField label={say("application")} hint={say("application_hint")} required onFiles={([one]) => setFile(one)} />}
      <TextField label={say("fingerprint")} hint={say("fingerprint_hint")} required isSecret value={fingerprint} onValue={setFingerprint} />
    </Question>
  );
}

// Nobody is chosen beforehand.
function OtherMember({ of, value, onValue }: { of: Membership; value: string; onValue: (hospital: string) => void }) {
  const others = of.members.filter((one) => one !== of.self).map((one) => ({ value: one, label: one }));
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
    <Question title={named ? say("expel_title", { hospital }) : say("expel")} send={say("expel_now")} kind="danger" work={expel} close={close}>
      <p>{say("expel_why")}</p>
      {!named && <OtherMember of={of} value={hospital} onValue={setHospital} />}
      {hospital && (
        <>
          <Notice tone="warning">{missing > 0 ? say("expelled_later", { hospital, n: missing }) : say("expelled_at_once", { hospital })}</Notice>
          <Tick label={say("is_decided", { hospital })} isTicked={ticked === hospital} onTick={(is) => setTicked(is ? hospital : "")} />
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
  const [when, setWhen] = useState<"now" | "day">("now");
  const [day, setDay] = useState("");
  const tomorrow = new Date(Date.now() + 86_400_000).toISOString().slice(0, 10); // in UTC, as the node counts days
  const options = [
    { value: "now", label: say("now") },
    { value: "day", label: say("on_a_day") },
  ] as const;
  return (
    <Question title={say("rotate")} send={say("rotate")} work={() => call("rotate", when === "day" ? { on: day } : {})} close={close}>
      <p>{say("rotate_why")}</p>
      <Choice label={say("when")} value={when} options={options} onValue={setWhen} />
      {when === "day" && <TextField label={say("day")} hint={say("day_hint")} type="date" min={tomorrow} required value={day} onValue={setDay} />}
    </Question>
  );
}
