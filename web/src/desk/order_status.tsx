// Tells whoever placed or opened an order what it waits for.
import type { ComponentProps } from "preact";
import { useState } from "preact/hooks";
import type { OrderRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { Form, Notice } from "../parts/index.ts";
import { say } from "../words/orders.ts";
import { useReport } from "./operations.ts";

export const isOpen = ({ state }: OrderRow) => state === "pending" || state === "approved";

function explanations({ state, kind, due, expires, may_approve: mayApprove }: OrderRow): string[] {
  const time = due ? formatTime(due) : "";
  if (state === "outdated") return [say("outdated_why")];
  if (state === "approved" && kind === "erasure") return [say("hidden_meanwhile"), say("undo_until", { time })];
  if (state !== "pending") return [];
  const pending = say(mayApprove ? "yours_to_approve" : "pending_why", { time: formatTime(expires) });
  if (kind === "erasure") return [say("hidden_meanwhile"), pending, say("returns_unapproved")];
  if (kind === "doctor") return [pending, say("approver_hands_over")];
  return [pending];
}

export function OrderStatus({ of }: { of: OrderRow }) {
  const order = useReport("orders", { order: of.order }).report?.orders[0] ?? of;
  return (
    <>
      {order.objected && (
        <Notice
          tone="bad"
          title={say(order.objected < order.made ? "objected_earlier" : "objected_at", { time: formatTime(order.objected) })}
        >
          {isOpen(order) && say("objected_why")}
        </Notice>
      )}
      <Notice tone={order.state === "approved" || order.state === "done" ? "good" : "info"} title={say(order.state)}>
        {explanations(order).map((text) => (
          <p key={text}>{text}</p>
        ))}
      </Notice>
    </>
  );
}

interface ChangeFormInput extends Omit<ComponentProps<typeof Form>, "onSend"> {
  onSend: () => Promise<{ report: object & { order?: OrderRow } }>;
  onDone: () => void;
}

// A dialog's form for a change that may need approval. If it does, the dialog stays open and says so.
export function ChangeForm({ onSend, onDone, ...form }: ChangeFormInput) {
  const [order, setOrder] = useState<OrderRow>();
  const send = async () => {
    const { report } = await onSend();
    if (!report.order) return onDone();
    setOrder(report.order);
    document.querySelector<HTMLElement>("dialog[open] button")?.focus(); // the pressed button goes
  };
  return order ? <OrderStatus of={order} /> : <Form {...form} onSend={send} />;
}
