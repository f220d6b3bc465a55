// The first page, a list of work: orders, emergencies to review, disputes, error reports, licences that end, and unused invitations.
import { useEffect, useState } from "preact/hooks";
import type { EndingLicenceRow, UnusedInvitationRow } from "../api_types.ts";
import { formatAge, formatDate } from "../format.ts";
import { doctorName } from "../names.ts";
import { Details, Dialog, Form, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/desk.ts";
import { say as sayErrors } from "../words/error_reports.ts";
import { say as sayNumbers } from "../words/record_numbers.ts";
import { useAccount, useMay } from "./account.ts";
import { PatientCell } from "./cells.tsx";
import { AnsweredDisputes, OpenDisputes } from "./disputes.tsx";
import { EmergencyTable, useOpenEmergencies } from "./emergencies.tsx";
import { AnsweredReports, ErrorReports } from "./error_reports.tsx";
import { Feeds } from "./feeds.tsx";
import { Health, Warnings } from "./health.tsx";
import { Later } from "./later.ts";
import { call, useReport } from "./operations.ts";
import { type People, usePeople } from "./people.ts";
import { RefusedMerges } from "./record_numbers.tsx";
import { Badge, Table } from "./table.tsx";
import { PendingOrders } from "./orders.tsx";
import { LatestStaffChanges } from "./staff_log.tsx";
import { say as sayOrders } from "../words/orders.ts";
import { Task, Work } from "./work.tsx";

export function Today() {
  const { report, ...rest } = useReport("status", {});
  // A warning can begin or end without any news, as when a backup is made or becomes too old.
  useEffect(() => {
    const timer = setInterval(() => document.hidden || rest.again(), 30_000);
    return () => clearInterval(timer);
  }, [rest.again]);
  const emergencies = useOpenEmergencies();
  const disputes = useReport("disputes", {});
  const errors = useReport("error-reports", {});
  const merges = useReport("refused-merges", {});
  const refused = merges.report?.merges ?? [];
  const people = usePeople();
  const mayChange = useMay("invite");
  const mayReview = useMay("emergencies");
  const hasNoRole = useAccount()?.role === "unassigned";
  const [toReview, disputed] = [emergencies.report?.emergencies ?? [], disputes.report?.disputes ?? []];
  const actions = (
    <>
      {mayReview && (
        <a class="button" href={addressOf("emergencies")}>
          {say("months_emergencies")}
        </a>
      )}
      {mayChange && (
        <a class="button main" href={addressOf("patients", "invite")}>
          {say("invite_patient")}
        </a>
      )}
    </>
  );
  return (
    <Page title={say("today")} actions={actions}>
      <Troubles of={rest} />
      {hasNoRole && <Notice tone="warning">{say("no_role")}</Notice>}
      {report && <Warnings of={report} />}
      <div class="tasks">
        <PendingOrders />
        <Later draw={({ CardsNeeded }) => <CardsNeeded />} />
        <Later draw={({ MissingCare }) => <MissingCare />} />
        {mayChange && <Later draw={({ UnconfirmedPatients }) => <UnconfirmedPatients />} />}
        <Later draw={({ WaitingResults }) => <WaitingResults />} />
        {mayChange && <Later draw={({ BirthDatesNeeded }) => <BirthDatesNeeded />} />}
        {mayReview && (
          <Task title={say("to_review")} count={toReview.length} from={emergencies}>
            <EmergencyTable of={toReview} people={people} step={8} empty={say("none_to_review")} />
            {emergencies.report?.next && <p>{say("more_to_review")}</p>}
          </Task>
        )}
        <Task title={say("disputes")} count={disputed.filter((one) => !one.answered).length} from={disputes}>
          <OpenDisputes of={disputed} people={people} />
        </Task>
        <Task title={sayErrors("error_reports")} count={errors.report?.reports.length ?? 0} from={errors}>
          <ErrorReports of={errors.report?.reports ?? []} people={people} />
        </Task>
        {(refused.length > 0 || merges.error) && (
          <Work title={sayNumbers("refused_merges")} count={refused.length} from={merges}>
            <RefusedMerges of={refused} people={people} />
          </Work>
        )}
        {report ? <EndingLicences of={report.ending_licences} /> : !rest.error && <Loading />}
        <UnusedInvitations people={people} />
      </div>
      {report && <p class="no-rows no-tasks">{say("no_tasks")}</p>}
      <AnsweredDisputes of={disputed} people={people} />
      <Details summary={sayErrors("answered_reports")}>
        <AnsweredReports people={people} />
      </Details>
      <LatestStaffChanges />
      {report && <Feeds />}
      {report && <Health of={report} />}
    </Page>
  );
}

function EndingLicences({ of }: { of: readonly EndingLicenceRow[] }) {
  const doctors = useReport("doctors", of.length > 0 ? {} : undefined).report?.doctors ?? [];
  const ending = of.filter(({ doctor }) => !doctors.some((one) => one.doctor === doctor && one.revoked));
  return (
    <Task title={say("ending_licences")} count={ending.length}>
      <Table
        name={say("ending_licences")}
        of={ending}
        keyOf={(one) => one.doctor}
        step={5}
        empty={say("no_ending_licences")}
        columns={[
          [say("doctor"), (one) => <a href={addressOf("doctors")}>{doctorName(one.doctor)}</a>],
          [say("valid_until"), (one) => <Until time={one.expires} />, "short"],
        ]}
      />
    </Task>
  );
}

function UnusedInvitations({ people }: { people: People }) {
  const unused = useReport("invitations", {});
  const invitations = unused.report?.invitations ?? [];
  const mayCancel = useMay("cancel-invitation");
  const [chosen, setChosen] = useState<UnusedInvitationRow>();
  const close = () => setChosen(undefined);
  const cancelling = ({ identity, known_as: name }: UnusedInvitationRow) =>
    sayOrders("cancel_named", { name: identity.startsWith("patient:") ? name || say("unnamed_patient") : doctorName(identity) });
  const cancel = (one: UnusedInvitationRow) => (
    <button type="button" class="plain" aria-label={cancelling(one)} onClick={() => setChosen(one)}>
      {sayOrders("cancel")}
    </button>
  );
  const invited = ({ identity, known_as: name }: UnusedInvitationRow) =>
    identity.startsWith("patient:") ? (
      people.get(identity) ? (
        <PatientCell patient={identity} people={people} />
      ) : (
        <bdi>{name || say("unnamed_patient")}</bdi>
      )
    ) : (
      <>
        <bdi>{doctorName(identity)}</bdi> <span class="hint">{say("doctor")}</span>
      </>
    );
  return (
    <Task title={say("unused_invitations")} count={invitations.length} from={unused}>
      <Table
        name={say("unused_invitations")}
        of={invitations}
        keyOf={(one) => one.identity}
        step={5}
        empty={say("no_unused_invitations")}
        columns={[
          [say("invited"), (one) => (<>{invited(one)} {one.waits && <Badge tone="warning">{sayOrders("pending")}</Badge>}
{one.by && <bdi class="hint">{sayOrders("invited_by", { name: one.by })}</bdi>}</>)],
          [say("valid_until"), (one) => (one.expired ? <Badge>{say("has_expired")}</Badge> : <Until time={one.expires} />), "short"],
          mayCancel && [say("action"), cancel, "action"],
        ]}
      />
      {chosen && (
        <Dialog title={cancelling(chosen)} onClose={close}>
          <Form send={sayOrders("cancel_invitation")} kind="danger" onSend={() => call("cancel-invitation", { identity: chosen.identity }).then(close)}>
            <p>{sayOrders("cancel_invitation_why")}</p>
          </Form>
        </Dialog>
      )}
    </Task>
  );
}

function Until({ time }: { time: number }) {
  return (
    <>
      {formatDate(time)} <span class="hint">{formatAge(time)}</span>
    </>
  );
}
