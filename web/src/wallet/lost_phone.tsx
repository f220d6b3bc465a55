// Signing out the other devices: the question after a recovery, what ends, how far it is, and what the old phone shows.
import { useEffect, useState } from "preact/hooks";
import { formatList } from "../format.ts";
import { useProgress } from "../live.ts";
import { hospitalName } from "../names.ts";
import { Button, Card, Details, Dialog, Loading, Messages, Notice, Page, Progress, Tick, Troubles } from "../parts/index.ts";
import { useOutageBox } from "../parts/outage.ts";
import { useExplain } from "../problems.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/keys.ts";
import { language } from "../words/language.ts";
import { say as sayWallet } from "../words/wallet.ts";
import { family, nameOf, type Person, redraw, removeOpenPerson } from "./family.ts";
import { openEntries, readLists, restoreFamily, shutOutTogether } from "./family_codes.ts";
import { FamilyProgress, StillExposed } from "./family_cover.tsx";
import { tiedTo } from "./family_plan.ts";
import { attemptOf, isUnderWay, updateStanding } from "./shut_out.ts";
import { switchToNew } from "./switcher.tsx";
import { unlockAgain } from "./unlock_again.tsx";

interface Input {
  person: Person;
}

// Hospitals give a former representative no new keys.
const isFormerWard = ({ status }: Person) => !!status?.representative?.ended;

const hospitalsIn = (all: string[]) => formatList(all.map(hospitalName));

// For a person of whom needsKeysPage() holds.
export function KeysPage({ person }: Input) {
  if (person.standing.is_signed_out) return <SignedOutPage />;
  return person.standing.is_question_due ? <LostPhoneQuestion person={person} /> : <ProgressPage person={person} />;
}

function LostPhoneQuestion({ person }: Input) {
  const [isLost, setLost] = useState(false);
  if (isLost && isFormerWard(person))
    return (
      <Page title={say("sign_out")} lead={say("former_ward", { name: nameOf(person) })}>
        <Button onPress={() => setLost(false)}>{say("go_back")}</Button>
      </Page>
    );
  if (isLost)
    return (
      <Page key="lost" title={say("sign_out")} lead={say("sign_out_why")}>
        <Confirmation person={person} />
        <Button kind="plain" onPress={() => setLost(false)}>
          {say("go_back")}
        </Button>
      </Page>
    );
  return (
    <Page title={say("lost_title")} lead={say("lost_why")}>
      <Button onPress={() => restoreFamily(person).then(() => setLost(true))}>{say("lost_yes")}</Button>
      <Button onPress={() => keepDevices(person)}>{say("lost_no")}</Button>
      <p class="hint">{say("lost_later")}</p>
    </Page>
  );
}

async function keepDevices(person: Person): Promise<void> {
  await restoreFamily(person);
  for (const one of inseparableFrom(person).reverse()) await updateStanding(one, "keep-devices");
}

// A representative who has just got new keys needs no others for a person who is recovered afterwards.
function inseparableFrom(person: Person): Person[] {
  const all = openEntries().filter((one) => one.person === person || !(person.standing.is_question_due && one.person.standing.shut_out));
  const own = all.find((one) => one.person === person);
  const tied = own ? tiedTo(own, all).map((one) => one.person) : [person];
  // A restored wallet may not have heard from its hospital yet who represents it.
  const restored = all.filter(({ identity, name }) => !name && own?.members.some((row) => row.code && row.identity === identity));
  return [...new Set([...tied, ...restored.map((one) => one.person)])];
}

// The wallet words these sentences, from the list that also decides what it keeps.
async function endingsOfAll(): Promise<Map<Person, string[]>> {
  await readLists();
  const read = async ({ person }: Input) => [person, (await person.worker.ask<{ endings: string[] }>("what-ends")).report.endings] as const;
  return new Map(await Promise.all(openEntries().map(read)));
}

function Confirmation({ person }: Input) {
  const [endings, setEndings] = useState<Map<Person, string[]>>();
  const [ticked, setTicked] = useState<Person[]>([]);
  const [error, setError] = useState("");
  useEffect(() => void endingsOfAll().then(setEndings, (reason: Error) => setError(reason.message)), [openEntries().length, language()]);
  if (!endings) return error ? <Troubles of={{ error }} /> : <Loading />;
  const people = [...new Set([person, ...ticked].flatMap(inseparableFrom))];
  const isSafe = (one: Person) => person.standing.is_question_due && one.standing.shut_out;
  const left = family.people.filter((one) => one.standing.has_keys && !people.includes(one) && !isSafe(one));
  const optional = [...endings.keys()].filter((one) => !isFormerWard(one) && (left.includes(one) || ticked.includes(one)));
  const sentences = [...new Set(people.flatMap((one) => endings.get(one) ?? []))];
  // A recovery code has just proved who is holding the phone.
  const onConfirm = async () =>
    (people.every((one) => one.standing.is_question_due) || (await unlockAgain())) && shutOutTogether(person, people);
  return (
    <>
      {people.length > 1 && (
        <Notice title={say("covers", { names: formatList(people.map((one) => nameOf(one))) })}>{say("covers_why")}</Notice>
      )}
      {optional.map((one) => (
        <Tick
          key={one.worker.folder}
          label={say("also_for", { name: nameOf(one) })}
          isTicked={ticked.includes(one)}
          onTick={(isOn) => setTicked(isOn ? [...ticked, one] : ticked.filter((other) => other !== one))}
        />
      ))}
      <p>{say("you_keep")}</p>
      <ul class="steps">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      <StillExposed person={person} left={left} />
      <p class="hint">{say("not_erased")}</p>
      <Button kind="danger" onPress={onConfirm}>
        {say("sign_out_now")}
      </Button>
    </>
  );
}

function HeldUp({ person }: Input) {
  const { stage, waiting = [] } = person.standing.shut_out ?? {};
  const { troubles } = attemptOf(person);
  const isPartly = stage === "moving" && waiting.length > 0;
  useOutageBox("sign_out");
  return (
    <Notice tone="warning" title={isPartly ? say("waits_for", { names: hospitalsIn(waiting) }) : say("not_yet")}>
      <p>{say("goes_on")}</p>
      {troubles.length > 0 && (
        <Details summary={say("held_up_by")}>
          <Messages of={troubles} />
        </Details>
      )}
    </Notice>
  );
}

function ProgressPage({ person }: Input) {
  const attempt = attemptOf(person);
  const stage = person.standing.shut_out?.stage;
  const isWorking = stage !== "done" && attempt.troubles.length === 0;
  const progress = useExplain()(useProgress(isWorking)).text;
  const isAllDone = !family.people.some(isUnderWay);
  const leave = () => {
    attempt.isPageLeft = true;
    redraw();
  };
  return (
    <Page key={isAllDone} title={say(isAllDone ? "all_out" : "signing_out")}>
      {isWorking ? (
        <Progress text={progress || say("takes_a_moment")} />
      ) : (
        <>
          {stage !== "done" && <HeldUp person={person} />}
          <FamilyProgress person={person} />
          {stage !== "enrolling" && <p>{say("new_code_next")}</p>}
          <Button kind="main" onPress={leave}>
            {say("go_on")}
          </Button>
        </>
      )}
    </Page>
  );
}

const dismissForAll = () => Promise.all(openEntries().map(({ person }) => updateStanding(person, "shut-out-seen")));

// Stays until every hospital has confirmed, and the patient has read what is left to do.
export function ShutOutNotice({ person, hasChores }: Input & { hasChores: boolean }) {
  const { shut_out: shutOut } = person.standing;
  if (!shutOut || !hasChores) return isUnderWay(person) ? <HeldUp person={person} /> : null;
  const isDone = shutOut.stage === "done";
  const lacksCard = shutOut.had_card && !person.status?.has_biometrics;
  return (
    <>
      {!isDone && <HeldUp person={person} />}
      <FamilyProgress person={person} />
      {shutOut.stage !== "enrolling" && (
        <Notice tone={isDone ? "good" : "info"} title={say(isDone ? "all_out" : "left_to_do")}>
          <p>{say("show_new_code")}</p>
          {shutOut.had_links && <p>{say("links_ended")}</p>}
          {shutOut.unread.length > 0 && <p>{say("history_gap", { names: hospitalsIn(shutOut.unread) })}</p>}
          <div class="actions">
            {(lacksCard || shutOut.had_fingers) && (
              <a class="button" href={addressOf("emergency")}>
                {say(lacksCard ? "redo_card" : "redo_fingers")}
              </a>
            )}
            <Button onPress={switchToNew}>{sayWallet("add_person")}</Button>
            {!family.people.some(isUnderWay) && <Button onPress={dismissForAll}>{say("understood")}</Button>}
          </div>
        </Notice>
      )}
    </>
  );
}

export function ShutOutOthers({ person }: Input) {
  const [isAsked, setAsked] = useState(false);
  if (isFormerWard(person)) return <Card title={say("lost_card")}>{say("former_ward", { name: nameOf(person) })}</Card>;
  return (
    <Card title={say("lost_card")}>
      <p>{say(isUnderWay(person) ? "under_way" : "sign_out_why")}</p>
      {!isUnderWay(person) && <Button onPress={() => restoreFamily(person).then(() => setAsked(true))}>{say("sign_out")}</Button>}
      {isAsked && (
        <Dialog title={say("sign_out")} onClose={() => setAsked(false)}>
          <Confirmation person={person} />
        </Dialog>
      )}
    </Card>
  );
}

function SignedOutPage() {
  return (
    <Page title={say("signed_out")} lead={say("signed_out_why")}>
      <Notice tone="warning" title={say("unexpected")}>
        {say("unexpected_how")}
      </Notice>
      <p>{say("signed_out_again")}</p>
      <Button onPress={removeOpenPerson}>{say("remove_old")}</Button>
    </Page>
  );
}
