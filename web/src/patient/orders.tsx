// Changes that a hospital's staff have ordered about the patient, and the way to object.
import { useEffect, useState } from "preact/hooks";
import type { StaffActivityRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, List, Notice } from "../parts/index.ts";
import { useOutageBox } from "../parts/outage.ts";
import { onPersonChange } from "../person_change.ts";
import { language } from "../words/language.ts";
import { staffWord } from "../words/staff_actions.ts";
import { say, tell } from "../words/staff_activity.ts";
import { call, type HeldRecord, isOrderNotice, nameOfRecord, useReport } from "./operations.ts";
import { NamedRecords } from "./record_list.tsx";
import { describeActivity } from "./staff_activity.tsx";

interface Checked {
  occasion: string;
  at: number;
  orders: StaffActivityRow[];
  outcomes?: StaffActivityRow[];
  refused?: string; // the identity that the hospital says was replaced
  hasFailed?: boolean;
  redraw?: () => void;
}

const outcomeActions = ["approve", "cancel-order", "order-executed", "order-lapsed", "readmission"];
const isOutcome = (one: StaffActivityRow) => one.outcome === "done" && outcomeActions.includes(one.action);

// A long list is folded, so what can take records away comes first.
const urgency = (one: StaffActivityRow) => ["erasure", "paper", "readmission"].indexOf(one.action);

const checked = new Map<string, Checked>(); // by hospital
onPersonChange(() => checked.clear());

let recount = () => {};

// Counts the orders that Home has found, and that the patient has not objected to.
export function useUnansweredOrders(): number {
  const [, draw] = useState(0);
  recount = () => draw((n) => n + 1);
  return [...checked.values()].flatMap((one) => one.orders).filter((one) => one.outcome !== "objected").length;
}

async function check(hospital: string, state: Checked, order?: string): Promise<void> {
  state.at = Date.now();
  const { entries } = (await (order ? call("object", { hospital, order }) : call("staff-activity", { hospital, changes: true }))).report;
  state.outcomes = entries.filter(isOutcome);
  const orders = entries.filter((one) => one.kind === "order").sort((a, b) => urgency(b) - urgency(a));
  Object.assign(state, { orders, hasFailed: false, refused: undefined }).redraw?.();
  recount();
}

function noteFailure(state: Checked, error: Error, identity?: string): void {
  const isReplaced = error.message.includes("name_replaced");
  Object.assign(state, isReplaced ? { refused: identity, orders: [], outcomes: [] } : {}, { hasFailed: !isReplaced }).redraw?.();
  recount();
}

const useIdentity = () => useReport("status", { offline: true }).report?.identity;

// Returns a hospital that has said that this app's keys were replaced.
export function useReplacedAt(): string | undefined {
  const identity = useIdentity();
  return identity && [...checked].find(([, one]) => one.refused === identity)?.[0];
}

export function ReplacedNotice() {
  const hospital = useReplacedAt();
  useOutageBox(!!hospital && "replaced");
  if (!hospital) return null;
  return (
    <div class="app-news">
      <Notice tone="bad" title={tell("replaced", { hospital: hospitalName(hospital) })}>
        <p>{say("replaced_next")}</p>
        <HospitalContact hospital={hospital} />
      </Notice>
    </div>
  );
}

export function PendingOrders({ newRecords = [], shown = 3 }: { newRecords?: readonly HeldRecord[]; shown?: number }) {
  const hospitals = useReport("status", { offline: true }).report?.hospitals ?? [];
  const noticeFrom = (hospital: string) => newRecords.find((one) => one.hospital === hospital && isOrderNotice(one));
  return hospitals.map((one) => <OrdersAt key={one} hospital={one} notice={noticeFrom(one)?.htxm} shown={shown} />);
}

// Asks the hospital when a notice arrives, and otherwise seldom: unlike Home's other reports, this one needs the network.
function OrdersAt({ hospital, notice, shown }: { hospital: string; notice?: string; shown: number }) {
  const [, draw] = useState(0);
  const state: Checked = checked.get(hospital) ?? { occasion: "", at: 0, orders: [] };
  checked.set(hospital, state);
  state.redraw = () => draw((n) => n + 1);
  const identity = useIdentity();
  const occasion = `${identity} ${language()} ${notice}`;
  useEffect(() => {
    const checkIfDue = () => {
      const pause = state.orders.length > 0 || (notice && state.hasFailed) ? 20_000 : 300_000;
      if (document.hidden || (state.occasion === occasion && Date.now() - state.at < pause)) return;
      state.occasion = occasion;
      check(hospital, state).catch((error: Error) => noteFailure(state, error, identity));
    };
    checkIfDue();
    const timer = setInterval(checkIfDue, 5000);
    return () => clearInterval(timer);
  }, [occasion]);
  const card = (one: StaffActivityRow) => <Order of={one} hospital={hospital} onObject={() => check(hospital, state, one.order)} />;
  return (
    <>
      {state.hasFailed && (notice || state.orders.length > 0) && (
        <Notice tone="warning">
          <p>{tell("unchecked", { hospital: hospitalName(hospital) })}</p>
          <HospitalContact hospital={hospital} />
        </Notice>
      )}
      {notice && !state.hasFailed && state.orders.length === 0 && !!state.outcomes?.length && (
        <Card title={tell("outcomes", { hospital: hospitalName(hospital) })}>
          {state.outcomes.some((one) => one.action === "order-executed") && <ErasedRecords hospital={hospital} />}
          <List
            name={`outcomes at ${hospital}`}
            step={3}
            of={state.outcomes}
            keyOf={(one) => `${one.time} ${one.action} ${one.sentence}`}
            each={describeActivity}
          />
        </Card>
      )}
      {state.orders.length > 0 && (
        <List name={`${shown} orders at ${hospital}`} step={shown} of={state.orders} keyOf={(one) => one.order} each={card} />
      )}
    </>
  );
}

// The staff log keeps no titles, but the app still has them.
function ErasedRecords({ hospital }: { hospital: string }) {
  const records = useReport("records", { offline: true }).report?.records ?? [];
  const names = records.filter((one) => one.hospital === hospital && one.state === "erased").map(nameOfRecord);
  return names.length > 0 ? <NamedRecords names={names} /> : null;
}

function whatFollows({ action, outcome, due }: StaffActivityRow): string[] {
  const time = formatTime(due);
  if (action !== "erasure") return [say(outcome === "approved" ? "is_approved" : "needs_approval")];
  return [say("is_hidden"), ...(outcome === "approved" ? [say("is_approved"), say("final_on", { time })] : [say("needs_approval")])];
}

function Order({ of: order, hospital, onObject }: { of: StaffActivityRow; hospital: string; onObject: () => Promise<void> }) {
  const [wasSent, setSent] = useState(false); // an approved order stays "approved"
  const hasObjected = wasSent || order.outcome === "objected";
  const kind = order.action === "readmission" || order.action === "erasure" ? order.action : "other";
  const object = (
    <Button kind="danger" onPress={() => onObject().then(() => setSent(true))}>
      {say("object")}
    </Button>
  );
  return (
    <Card tone="warning" title={tell(`order_${kind}`, { hospital: hospitalName(hospital) })} actions={!hasObjected && object}>
      <p class="quiet">{tell("entered_by", { name: order.who || staffWord("role", order.role), time: formatTime(order.time) })}</p>
      <blockquote dir="auto">{order.sentence}</blockquote>
      {order.record && <NamedRecords names={[order.record]} />}
      {whatFollows(order).map((text) => (
        <p key={text}>{text}</p>
      ))}
      {hasObjected ? <Notice title={say("objected")}>{say("objected_next")}</Notice> : <p>{say("if_yours")}</p>}
      {(hasObjected || order.outcome === "approved") && <HospitalContact hospital={hospital} />}
    </Card>
  );
}
