// How the hospital's node is doing. What only its operator can use, such as commands and paths, is folded away.
import type { HospitalStatus } from "../api_types.ts";
import { formatAge, formatSize } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Card, Facts, Messages, Notice } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/desk.ts";

// One box has all that the operator has to see to.
export function Warnings({ of }: { of: HospitalStatus }) {
  const contradicted = [...new Set(of.contradictions?.map((one) => one.hospital))];
  const warnings = of.warnings.filter((one) => one !== of.licence_warning);
  if (contradicted.length + warnings.length === 0) return null;
  return (
    <Notice tone={contradicted.length > 0 ? "bad" : "warning"}>
      {contradicted.map((hospital) => (
        <p key={hospital}>{say("contradicted", { hospital: hospitalName(hospital) })}</p>
      ))}
      <Messages of={warnings} />
    </Notice>
  );
}

export function Health({ of }: { of: HospitalStatus }) {
  const members = (
    <a class="button" href={addressOf("today", "members")}>
      {say("members")}
    </a>
  );
  return (
    <Card title={say("house")} actions={members}>
      <Facts
        of={[
          [say("records"), say("records_of", { patients: of.patients, size: formatSize(of.bytes) })],
          [say("backup"), of.last_backup ? formatAge(of.last_backup) : say("no_backup")],
          [say("other_hospitals"), of.sup_time > 0 ? say("heard", { age: formatAge(of.sup_time) }) : say("not_heard")],
          [say("tamper_proofing"), of.unpublished > 0 ? say("on_the_way", { n: of.unpublished }) : say("all_there")],
        ]}
      />
    </Card>
  );
}
