// Shows whom a front desk's code is for beside whose records are open, and then uses it.
import { useEffect, useState } from "preact/hooks";
import type { CheckedDeskCode } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { hospitalName } from "../names.ts";
import { ManagedBy } from "../parts/given_by.tsx";
import { Button, Details, Facts, Form, Loading, Notice, Page, Tick, Troubles } from "../parts/index.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/hospitals.ts";
import { ApprovalWait } from "./approval_wait.tsx";
import { call, useReport } from "./operations.ts";

interface Input {
  code: string;
  onDone: () => void;
  onOtherPerson?: (code: string) => unknown; // where the app can hold several people
}

export function DeskCodePage(input: Input) {
  return (
    <Page title={say("desk_code")}>
      <DeskCode key={input.code} {...input} />
    </Page>
  );
}

function person({ name, born }: { name: string; born: string }) {
  return name && born ? tell("born_person", { name, day: formatDay(born) }) : name || say("name_missing");
}

export function DeskCode({ code, onDone, onOtherPerson }: Input) {
  const status = useReport("status", { offline: true }).report;
  const [{ checked, error }, setFound] = useState<{ checked?: CheckedDeskCode; error?: string }>({});
  const [used, setUsed] = useState<{ troubles?: readonly string[] }>();
  const check = () =>
    call("check-code", { invitation: code }).then(
      ({ report }) => setFound({ checked: report }),
      (reason: Error) => setFound({ error: reason.message }),
    );
  useEffect(() => void check(), []);
  const cancel = <Button onPress={onDone}>{say("leave_code")}</Button>;
  if (!checked || !status) {
    return (
      <>
        {error ? <Troubles of={{ error }} /> : <Loading />}
        {error && <Button onPress={check}>{sayCommon("try_again")}</Button>}
        {cancel}
      </>
    );
  }

  const { code: about, match } = checked;
  const hospital = hospitalName(about.hospital);
  const use = () => call("use-code", { invitation: code, yes: match !== "same" }).then(setUsed);
  if (used) {
    return (
      <Form send={say("code_done")} onSend={onDone}>
        <Notice tone="good">{tell("was_added", { hospital })}</Notice>
        {about.returning && <p>{say("has_returned")}</p>}
        <Troubles of={used} />
      </Form>
    );
  }
  if (about.state === "used" && match === "same") {
    // Using it again finishes an attempt that was interrupted.
    return (
      <Form send={say("check_desk_code")} onSend={() => use().then(onDone)} beside={cancel}>
        <Notice>{say("code_is_yours")}</Notice>
      </Form>
    );
  }
  if (about.state === "used" || about.state === "expired") {
    return (
      <Form send={sayCommon("close")} onSend={onDone}>
        <Notice tone="warning">{say(about.state === "used" ? "code_is_used" : "code_is_expired")}</Notice>
      </Form>
    );
  }
  return (
    <>
      <Facts
        of={[
          [say("code_from"), hospital],
          [say("code_for"), person(about)],
          [say("open_now"), person(status)],
        ]}
      />
      <ManagedBy of={about.representative} />
      {about.waits ? (
        <ApprovalWait check={check} />
      ) : match === "same" ? (
        <Form send={say("use_desk_code")} onSend={use}>
          <p>{say(about.returning ? "will_return" : "more_hospitals_why")}</p>
        </Form>
      ) : (
        <Mismatch isCertain={match === "other"} use={use} />
      )}
      <div class="actions">
        {onOtherPerson && (match !== "same" || !about.name || status.representative?.ended) && (
          <Button kind={match === "other" ? "main" : "usual"} onPress={() => onOtherPerson(code)}>
            {say("add_other_person")}
          </Button>
        )}
        {cancel}
      </div>
    </>
  );
}

function Mismatch({ isCertain, use }: { isCertain: boolean; use: () => Promise<void> }) {
  const [isConfirmed, setConfirmed] = useState(false);
  const send = () => (isConfirmed ? use() : Promise.reject(new Error(say("confirm_first"))));
  return (
    <>
      <Notice tone="warning" title={say(isCertain ? "other_person" : "unsure_person")}>
        {say(isCertain ? "other_person_why" : "unsure_person_why")}
      </Notice>
      <Details summary={say("is_same_person")} isOpen={!isCertain}>
        <Form send={say("use_desk_code")} onSend={send}>
          <Tick label={say("confirm_person")} isTicked={isConfirmed} onTick={setConfirmed} />
        </Form>
      </Details>
    </>
  );
}
