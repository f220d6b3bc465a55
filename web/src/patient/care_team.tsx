// Shares records with one hospital's clinical staff for some days.
import { useState } from "preact/hooks";
import type { GivenConsent } from "../api_types.ts";
import { formatDuration } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Choice, Loading, Page, Select, Troubles } from "../parts/index.ts";
import { useHistoryState } from "../route.ts";
import { say } from "../words/following.ts";
import { say as sayPatient } from "../words/patient.ts";
import { ShareForm, useFollowing } from "./following.tsx";
import { useReport } from "./operations.ts";
import { useProposal, useSelection } from "./selection.tsx";
import { GrantedPage } from "./sharing.tsx";

export function CareTeamPage({ hospital }: { hospital?: string }) {
  const { report: status, error: statusError } = useReport("status", { offline: true });
  const [team, setTeam] = useHistoryState(
    `team for ${status?.identity}`,
    status?.hospitals.find((one) => one === hospital) ?? status?.hospitals[0] ?? "",
  );
  const [days, setDays] = useHistoryState("days", "7");
  const asked = team ? { all: true, reader: team } : undefined;
  const { report, error } = useProposal(asked);
  const owner = `${status?.identity} at ${team}`;
  const { chosen, input, fields } = useSelection(owner, report?.records ?? [], (one) => one.proposed);
  const following = useFollowing({ owner, mustFollow: true, isScoped: true, asked, proposal: report, chosen });
  const [granted, setGranted] = useState<GivenConsent>();
  const inputFor = () => {
    const terms = { team, days: Number(days), purpose: sayPatient("usual_purpose") };
    return { ...terms, ...input(true), ...following.input(true) };
  };
  if (granted) return <GrantedPage consent={granted} />;
  return (
    <Page title={say("team_title")} up={["sharing"]} lead={say("team_why")}>
      <Troubles of={{ error: error || statusError }} />
      {status && (
        <ShareForm following={following} inputFor={inputFor} onGranted={setGranted}>
          <Select
            label={say("team_hospital")}
            value={team}
            options={status.hospitals.map((one) => ({ value: one, label: hospitalName(one) }))}
            onValue={setTeam}
          />
          {report ? fields : team && !error && <Loading />}
          {following.fields}
          <Choice
            label={sayPatient("until_when")}
            value={days}
            options={[3, 7, 30, 90].map((n) => ({ value: String(n), label: formatDuration(24 * n) }))}
            onValue={setDays}
          />
          <p class="hint">
            {say("sees_name")} {sayPatient("seen_stays")}
          </p>
        </ShareForm>
      )}
    </Page>
  );
}
