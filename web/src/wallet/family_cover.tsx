// Says whom a recovery code brings back, and whom a lost phone can still reach.

import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Messages, Notice } from "../parts/index.ts";
import { say } from "../words/keys.ts";
import { family, nameOf, type Person } from "./family.ts";
import {
  absentMembers,
  entryOf,
  includeInCode,
  type Known,
  openEntries,
  restoreFamily,
  shutOutTogether,
  unchecked,
} from "./family_codes.ts";
import { hasCodeOf, mayCarry } from "./family_plan.ts";
import { attemptOf, isUnderWay } from "./shut_out.ts";
import { unlockAgain } from "./unlock_again.tsx";

export function FamilyCover({ person }: { person: Person }) {
  const [holder, all] = [entryOf(person), openEntries()];
  const line = (one: Known) => {
    const names = { name: nameOf(one.person), holder: nameOf(person) };
    const hasCode = hasCodeOf(holder, one, all);
    return (
      <Notice key={one.identity} tone={hasCode ? "good" : "info"}>
        <p>{say(hasCode ? "code_covers" : "code_omits", names)}</p>
        {!hasCode && mayCarry(holder, one) && (
          <Button onPress={async () => (await unlockAgain()) && includeInCode(holder, one)}>{say("include_in_code", names)}</Button>
        )}
      </Notice>
    );
  };
  const absent = absentMembers(person).map((one) => one.name || say("someone_else"));
  return (
    <>
      {!holder.representative && all.filter((one) => one.person !== person).map(line)}
      {absent.length > 0 && <p>{say("family_missing", { names: formatList(absent) })}</p>}
    </>
  );
}

// `left` are people on this phone whose other devices stay signed in.
export function StillExposed({ person, left }: { person: Person; left: Person[] }) {
  const absent = absentMembers(person);
  const names = new Set([...absent.map((one) => one.name || say("someone_else")), ...left.map((one) => nameOf(one))]);
  const again = async () => {
    const restored = await restoreFamily(person);
    if (restored.length === 0) throw new Error(say("not_restored"));
    if (person.standing.shut_out) await shutOutTogether(person, restored);
  };
  if (names.size === 0 && unchecked.has(person))
    return (
      <Notice tone="warning" title={say("family_unchecked")}>
        {say("others_not_covered")}
      </Notice>
    );
  if (names.size === 0) return <p>{say("others_not_covered")}</p>;
  return (
    <Notice tone="warning" title={say("still_exposed", { names: formatList([...names]) })}>
      <p>{say("still_exposed_how")}</p>
      {absent.some((one) => one.code) && <Button onPress={again}>{say("restore_again")}</Button>}
    </Notice>
  );
}

export function FamilyProgress({ person }: { person: Person }) {
  const others = family.people.filter((one) => one !== person);
  const members = others.filter((one) => one.standing.shut_out);
  const lacksCard = (one: Person) => one.standing.shut_out?.had_card && !one.status?.has_biometrics;
  const isDone = (one: Person) => !isUnderWay(one) && !lacksCard(one);
  const lines = (one: Person) => {
    const unread = one.standing.shut_out?.unread ?? [];
    const state = isUnderWay(one) ? "member_under_way" : lacksCard(one) ? "member_needs_card" : "member_done";
    return (
      <div key={one.worker.folder}>
        <p>{say(state, { name: nameOf(one) })}</p>
        {isUnderWay(one) && <Messages of={attemptOf(one).troubles} />}
        {one.standing.shut_out?.had_fingers && <p>{say("ends_fingers")}</p>}
        {one.standing.shut_out?.had_links && <p>{say("links_ended")}</p>}
        {unread.length > 0 && <p>{say("history_gap", { names: formatList(unread.map(hospitalName)) })}</p>}
      </div>
    );
  };
  // While the person's own sign-out waits, its notice is the amber one.
  return (
    <>
      {members.length > 0 && (
        <Notice tone={members.every(isDone) ? "good" : isUnderWay(person) ? "info" : "warning"}>{members.map(lines)}</Notice>
      )}
      <StillExposed person={person} left={others.filter((one) => one.standing.has_keys && !one.standing.shut_out)} />
    </>
  );
}
