// The Home tab: what waits for the patient, what is new, and who read lately.

import { withPlainDates } from "../local_time.ts";
import { Button, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/patient.ts";
import { say as sayStaff } from "../words/staff_activity.ts";
import { AccessCard, Completeness, isAlarm, sentenceOf, whenAndWhere } from "./accesses.tsx";
import { EarlierGaps, useHasEarlierGaps } from "./earlier_keys.tsx";
import { EmergencyAccess, useAdviceAfterUse, useHistory } from "./emergency_access.tsx";
import { Menu, MenuLink, Section } from "./menu.tsx";
import { MissingNumbers } from "./missing_numbers.tsx";
import { offerWords } from "./offer_words.ts";
import { call, described, isOrderNotice, isSafe, nameOfRecord, useReport } from "./operations.ts";
import { PendingOrders, useUnansweredOrders } from "./orders.tsx";
import { linkUseWords, OutdatedCopies } from "./outside_news.tsx";
import { RecordList } from "./record_list.tsx";
import { useReleaseWarning } from "./release_warning.tsx";
import { RepeatQuestions, useRepeatQuestions } from "./repeats.tsx";
import { ErrorAnswers, useUnreadErrorAnswers } from "./report_error.tsx";
import { RepresentativeNotice } from "./representative.tsx";
import { Requests } from "./requests.tsx";
import { isClosed, Standings, useIsPaused } from "./standings.tsx";

const few = 3;
const useNewRecords = () => useReport("records", { ...described, new: true, newest: 3 * few });

// Counts what waits for an answer or has to be read.
export function useWaiting(): number {
  const requests = useReport("requests", { offline: true }).report?.requests ?? [];
  const questions = requests.length + useRepeatQuestions().length;
  return questions + useHistory().emergencies.filter((one) => one.isWaiting).length + useUnreadErrorAnswers() + useUnansweredOrders();
}

export function HomePage() {
  const { emergencies, consented } = useHistory();
  const newRecords = useNewRecords().report?.records;
  const reported = emergencies.filter(
    ({ isWaiting, disputes, bar }) => !isWaiting && (disputes.some(({ reply }) => reply === null) || !!bar?.unconfirmed.length),
  );
  const { warning, isKnown } = useReleaseWarning();
  return (
    <Page title={say("home")}>
      {warning}
      <Standings isBrief />
      <PendingOrders newRecords={newRecords} />
      {emergencies.map((one) => one.isWaiting && <EmergencyAccess key={one.id} of={one} />)}
      <Requests />
      <RepeatQuestions />
      <ErrorAnswers />
      {reported.map((one) => (
        <EmergencyAccess key={one.id} of={one} />
      ))}
      {consented.filter(isAlarm).map((one) => (
        <AccessCard of={one} />
      ))}
      <RepresentativeNotice />
      <EarlierGaps />
      <RecordWarnings />
      <MissingNumbers />
      <Offers />
      <OutdatedCopies />
      <ToDo />
      {isKnown && !warning && (
        <>
          <NewRecords />
          <RecentReaders />
        </>
      )}
      <Menu>
        <MenuLink href={addressOf("account", "hospitals")} icon="hospital" title={say("add_hospital")} />
      </Menu>
    </Page>
  );
}

function RecordWarnings() {
  const { report: status } = useReport("status", { offline: true });
  const notices = status ? [...status.returns.map((one) => withPlainDates(one)), ...status.damage] : [];
  if (notices.length === 0) return null;
  return (
    <Notice tone="warning">
      {notices.map((text) => (
        <p key={text} dir="auto">
          {text}
        </p>
      ))}
    </Notice>
  );
}

function Offers() {
  const isPaused = useIsPaused();
  const offers = useReport("offers", { offline: true }).report?.offers.filter((one) => !isPaused(one.hospital)) ?? [];
  return (
    <Menu>
      {offers.map((one) => (
        <MenuLink key={one.offer} href={addressOf("sharing", "offer", one.offer)} icon="share" {...offerWords(one)} />
      ))}
    </Menu>
  );
}

function ToDo() {
  const { report: status } = useReport("status", { offline: true });
  const advice = useAdviceAfterUse();
  if (!status || isClosed(status) || status.representative?.ended) return null;
  const isCatchingUp = Date.now() - (status.sealed_backup ?? 0) < 600_000; // a backup follows each change by itself
  const emergency = status.locks_pending
    ? "not_active"
    : !status.has_biometrics
      ? "would_see_nothing"
      : status.enrol_again
        ? "enrol_again"
        : advice;
  return (
    <Menu>
      {emergency && (
        <MenuLink
          href={addressOf("emergency")}
          icon="emergency"
          title={say("prepare")}
          hint={emergency === "would_see_nothing" && status.earlier_keys ? sayStaff("new_card") : say(emergency)}
        />
      )}
      {!isSafe(status) && !isCatchingUp && (
        <MenuLink href={addressOf("account", "recovery")} icon="safety" title={say("protect")} hint={say("protect_why")} />
      )}
    </Menu>
  );
}

function NewRecords() {
  const { report, error } = useNewRecords();
  const markAll = async () => {
    const { records } = (await call("records", { offline: true, new: true })).report;
    if (records.length > 0) await call("seen", { records: records.map(nameOfRecord) });
  };
  const records = report?.records ?? [];
  // Notices must not push medical records out. One stays, since an order that is carried out has no card any more.
  const shown = [...records.filter((one) => !isOrderNotice(one)).slice(0, few), ...records.filter(isOrderNotice).slice(0, 1)];
  return (
    <Section title={say("new_records")}>
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report && records.length === 0 && <p class="quiet">{say("nothing_new")}</p>}
      <RecordList of={shown} />
      {records.length > 0 && (
        <div class="actions">
          {records.length > shown.length && (
            <a class="button plain" href={addressOf("health", "records")}>
              {say("see_more")}
            </a>
          )}
          <Button kind="plain" onPress={markAll}>
            {say("mark_all")}
          </Button>
        </div>
      )}
    </Section>
  );
}

function RecentReaders() {
  const { report, error, again, emergencies, consented } = useHistory();
  const hasGaps = useHasEarlierGaps();
  const reads = [...consented, ...emergencies.map((one) => one.whole)].map((one) => ({
    time: one.time,
    title: sentenceOf(one),
    hint: whenAndWhere(one),
  }));
  const recent = [...reads, ...(report?.link_uses ?? []).map(linkUseWords)].sort((a, b) => b.time - a.time).slice(0, few);
  return (
    <Section title={say("accesses_title")}>
      <Troubles of={{ error }} />
      {report && recent.length === 0 && !hasGaps && <p class="quiet">{say("nobody_read")}</p>}
      <Menu>
        {recent.map((one) => (
          <MenuLink href={addressOf("sharing", "history")} title={one.title} hint={one.hint} />
        ))}
      </Menu>
      <Completeness onAsked={again} />
    </Section>
  );
}
