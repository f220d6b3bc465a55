// Who belongs to the consortium, what its members are deciding, and the key by which this hospital votes.
import { useEffect, useState } from "preact/hooks";
import { formatDate, formatList, formatTime } from "../format.ts";
import { Button, Card, Details, Facts, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { say } from "../words/members.ts";
import { Decide, type Decision, type Said } from "./member_decisions.tsx";
import { type Membership, type Motion, useReport } from "./operations.ts";

interface Part {
  of: Membership;
  ask: (decision: Decision) => void;
}

const between = 10_000; // ms from one look to the next: what other hospitals decide is no news of this one

export function Members() {
  const { report, again, ...rest } = useReport("members", {});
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
      {said && said.lines.length > 0 && <Notice tone="good">{said.lines.join(" ")}</Notice>}
      {report && (
        <>
          {report.warning && <Notice tone="warning">{report.warning}</Notice>}
          {report.motions.map((one) => (
            <MotionCard key={`${one.action} ${one.hospital} ${one.approvers}`} motion={one} of={report} ask={ask} />
          ))}
          <Seats of={report} ask={ask} />
          {report.votes && <OwnKey of={report} ask={ask} />}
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
  const missing = of.quorum - approvers.length;
  const isOurs = approvers.includes(of.self);
  const isJoin = action === "join";
  const approve = (
    <Button kind={isJoin ? "main" : "danger"} onPress={() => ask({ kind: isJoin ? "admit" : "expel", hospital })}>
      {say("approve")}
    </Button>
  );
  const withdraw = <Button onPress={() => ask({ kind: "withdraw", action, hospital })}>{say("withdraw")}</Button>;
  const title = say(!isJoin ? "to_be_expelled" : of.members.includes(hospital) ? "wants_key" : "wants_to_join", { hospital });
  return (
    <Card title={title} tone={isJoin ? undefined : "warning"} actions={of.votes && (isOurs ? withdraw : approve)}>
      <p>{say("approved_by", { approvers: formatList(approvers) })}</p>
      <p>{missing > 0 ? say("missing", { n: missing }) : say(isJoin ? "waits_for_node" : "waits_for_word")}</p>
    </Card>
  );
}

// Says since when a hospital has its seat, and its key.
function since(hospital: string, { changes }: Membership): string {
  const own = changes.filter((one) => one.hospital === hospital);
  const [first, last] = [own[0], own.at(-1)];
  const member = first?.action === "join" ? say("admitted", { date: formatDate(first.time), epoch: first.epoch }) : say("founder");
  if (!last || (last === first && last.action === "join")) return member;
  return say("with_new_key", { member, date: formatDate(last.time), epoch: last.epoch });
}

function Seats({ of, ask }: Part) {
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
    <Card title={say("hospitals")} actions={of.votes && actions}>
      <Facts of={of.members.map((one) => [one === of.self ? say("this_one", { hospital: one }) : one, since(one, of)])} />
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
