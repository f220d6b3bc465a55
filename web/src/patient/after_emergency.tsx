// What the patient can do after an emergency: end an access that continues, and add the hospital that treated them.
import { useState } from "preact/hooks";
import type { ContinuingAccess } from "../api_types.ts";
import { formatList, formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Dialog, Form, Notice, Tick, Troubles } from "../parts/index.ts";
import { addressOf, go } from "../route.ts";
import { lockName } from "../words/locks.ts";
import { say, tell } from "../words/patient.ts";
import { whyPending, whyStalled } from "./lock_change.tsx";
import { call, type Status, useReport } from "./operations.ts";

export function ContinuingNotice({ of: access }: { of: ContinuingAccess }) {
  const { report: status } = useReport("status", { offline: true });
  const [isAsking, setAsking] = useState(false);
  return (
    <Notice tone="warning" title={say("access_continues")}>
      <p>{say("access_continues_why", { time: formatTime(access.until) })}</p>
      {status && access.is_ending && <p>{`${say("access_is_ending")} ${whyPending(status)}`}</p>}
      {status && !access.is_ending && !status.small_network && (
        <div class="actions">
          <Button kind="danger" onPress={() => setAsking(true)}>
            {say("end_access")}
          </Button>
        </div>
      )}
      {status && isAsking && <EndAccessDialog of={access} status={status} onClose={() => setAsking(false)} />}
    </Notice>
  );
}

function EndAccessDialog({ of: access, status, onClose }: { of: ContinuingAccess; status: Status; onClose: () => void }) {
  const { again } = useReport("status", { offline: true });
  const [removesLocks, setRemovesLocks] = useState(true);
  // A scan of an older kind cannot stay beside a card.
  const locks = status.enrol_again ? [] : access.remove;
  const end = async () => {
    const remove = removesLocks && locks.length > 0 ? locks : undefined;
    await call("emergency-card", { renew: true, replace: status.enrol_again, remove, patience: 0 });
    await again(); // Until then, the page behind the dialog has the old card.
    onClose();
    go("emergency"); // That page shows the new card.
  };
  return (
    <Dialog title={say("end_access")} onClose={onClose}>
      <Form send={say("end_access")} kind="danger" onSend={end}>
        <Troubles of={{ error: whyStalled(status) }} />
        <p>{say("end_access_why")}</p>
        {status.enrol_again && <p>{say("replaces_scan")}</p>}
        {locks.length > 0 && (
          <Tick
            label={say("remove_used_locks", { locks: formatList(locks.map((one) => lockName(one))) })}
            hint={say("remove_used_locks_why")}
            isTicked={removesLocks}
            onTick={setRemovesLocks}
          />
        )}
      </Form>
    </Dialog>
  );
}

// `hospital` is undefined once the patient has added it.
export function AddEmergencyHospital({ hospital }: { hospital: string | undefined }) {
  if (!hospital) return null;
  const name = { hospital: hospitalName(hospital) };
  return (
    <>
      <p>{tell("add_emergency_hospital_why", name)}</p>
      <HospitalContact hospital={hospital} />
      <div class="actions">
        <a class="button" href={addressOf("account", "hospitals")}>
          {say("add_emergency_hospital", name)}
        </a>
      </div>
    </>
  );
}
