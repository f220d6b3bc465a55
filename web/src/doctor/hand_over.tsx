// Hands an open emergency to a colleague at the same hospital.
import { useState } from "preact/hooks";
import type { HandoverRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { directory, doctorName, listedDoctor } from "../names.ts";
import { Button, Dialog, Form, Notice, Select, Troubles } from "../parts/index.ts";
import { say } from "../words/handover.ts";
import { useColleagues } from "./colleagues.ts";
import { call, useReport } from "./operations.ts";

export function HandOver({ id }: { id: string }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onPress={() => setOpen(true)}>{say("hand_over")}</Button>
      {isOpen && (
        <Dialog title={say("hand_over")} onClose={() => setOpen(false)}>
          <HandOverForm id={id} />
        </Dialog>
      )}
    </>
  );
}

export function HandoverReceipts({ patient }: { patient: string }) {
  const sent = useReport("emergency-handovers", { offline: true }).report?.sent.filter((one) => one.patient === patient);
  return (
    <>
      {sent?.map((one) => (
        <Notice tone={one.is_accepted ? "good" : "warning"}>{one.sentence}</Notice>
      ))}
    </>
  );
}

function HandOverForm({ id }: { id: string }) {
  const [to, setTo] = useState("");
  const [sent, setSent] = useState<{ report: HandoverRow; troubles: string[] }>();
  const options = useColleagues()
    .filter((one) => one.hospital === listedDoctor(directory.identity)?.hospital)
    .map((one) => ({ value: one.doctor, label: [one.name, one.speciality].filter(Boolean).join(" · ") }));
  const send = async () => {
    if (!to) throw new Error(say("choose"));
    setSent(await call("emergency-hand-over", { case: id, to }));
  };
  if (sent)
    return (
      <>
        <Notice tone="good">{say("sent", { name: doctorName(sent.report.to), time: formatTime(sent.report.until) })}</Notice>
        <Troubles of={sent} />
      </>
    );
  if (options.length === 0) return <p>{say("nobody")}</p>;
  return (
    <Form send={say("hand_over")} onSend={send}>
      <Select
        label={say("colleague")}
        hint={say("why")}
        value={to}
        options={[{ value: "", label: say("choose") }, ...options]}
        onValue={setTo}
      />
    </Form>
  );
}
