// Says that a front desk's code waits for a second member of staff, and asks again until it works.
import { useEffect } from "preact/hooks";
import { Notice } from "../parts/index.ts";
import { say } from "../words/begin.ts";

export function ApprovalWait({ check }: { check: () => Promise<unknown> }) {
  useEffect(() => {
    let isShown = true;
    const poll = async () => {
      if (isShown && !document.hidden) await check();
      if (isShown) setTimeout(poll, 4000);
    };
    setTimeout(poll, 4000);
    return () => {
      isShown = false;
    };
  }, []);
  return (
    <Notice title={say("awaits_approval")}>
      <p>{say("awaits_approval_why")}</p>
      <p>{say("awaits_approval_later")}</p>
    </Notice>
  );
}
