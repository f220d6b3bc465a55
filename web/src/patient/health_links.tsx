// Makes, shows and stops SMART Health Links.
import { useState } from "preact/hooks";
import type { Answer } from "../api.ts";
import type { HealthLinkRow, PatientInputs } from "../api_types.ts";
import { formatDate, formatDuration, formatTime } from "../format.ts";
import { Button, Card, Details, Dialog, Form, Notice, Select, TextField, Troubles } from "../parts/index.ts";
import { Qr } from "../parts/qr.tsx";
import { addressOf } from "../route.ts";
import { CopyButton } from "../wallet/copy_button.tsx";
import { say } from "../words/take_out.ts";
import { call, useReport } from "./operations.ts";

export function NewLink({ choice, onClose }: { choice: PatientInputs["health-link-create"]; onClose: () => void }) {
  const [hours, setHours] = useState("168");
  const [label, setLabel] = useState("");
  const [made, setMade] = useState<Answer<HealthLinkRow>>();
  const create = async () => setMade(await call("health-link-create", { ...choice, hours: Number(hours), label }));
  const periods = [24, 168, 720, 2160].map((one) => ({ value: String(one), label: formatDuration(one) }));
  return (
    <Dialog title={say(made ? "link_ready" : "share_by_link")} onClose={onClose}>
      {made ? (
        <>
          <Troubles of={made} />
          <LinkCode of={made.report} />
        </>
      ) : (
        <Form send={say("create_link")} onSend={create}>
          <p>{say("link_why")}</p>
          <Select label={say("link_period")} value={hours} options={periods} onValue={setHours} />
          <TextField
            label={say("link_label")}
            hint={say("link_label_hint")}
            required={false}
            value={label}
            onValue={setLabel}
            mostBytes={200}
          />
        </Form>
      )}
    </Dialog>
  );
}

// The passcode is folded away, so that a photo of the code opens nothing.
function LinkCode({ of: link }: { of: HealthLinkRow }) {
  return (
    <div class="year link-code">
      <p>{say("link_how")}</p>
      <Qr text={link.url} label={say("link_qr")} />
      <CopyButton text={link.url}>{say("copy_link")}</CopyButton>
      <Details summary={say("show_passcode")}>
        <p class="passcode">{link.passcode.replace(/^.../, "$& ")}</p>
      </Details>
      <p class="hint">{say("link_until", { time: formatTime(link.expires) })}</p>
    </div>
  );
}

const mayWork = ({ state }: HealthLinkRow) => state === "open" || state === "paused" || state === "revoking";
const titleOf = (link: HealthLinkRow) =>
  link.label ? say("link_named", { label: link.label }) : say("link_of", { day: formatDate(link.made) });

export function useLinks() {
  const live = useReport("health-link-list", { offline: true });
  const links = live.report?.links ?? [];
  return { ...live, working: links.filter(mayWork), over: links.filter((one) => !mayWork(one)) };
}

export function HealthLinks() {
  const { working, over, again, error } = useLinks();
  const [stopped, setStopped] = useState("");
  const stop = async ({ link }: HealthLinkRow) => {
    await call("health-link-revoke", { link });
    await again();
    setStopped(link);
  };
  return (
    <>
      <Troubles of={{ error }} />
      {over.some((one) => one.link === stopped) && <Notice tone="good">{say("link_stopped")}</Notice>}
      {working.map((one) => (
        <LinkCard key={one.link} of={one} onStop={() => stop(one)} />
      ))}
      {over.length > 0 && (
        <Details summary={say("links_over", { n: over.length })}>
          {over.map((one) => (
            <p key={one.link}>
              <bdi>{titleOf(one)}</bdi> <span class="quiet">({one.state_text})</span>
            </p>
          ))}
        </Details>
      )}
    </>
  );
}

function LinkCard({ of: link, onStop }: { of: HealthLinkRow; onStop: () => Promise<void> }) {
  const [isShown, setShown] = useState(false);
  return (
    <Card title={<bdi>{titleOf(link)}</bdi>}>
      {link.state !== "open" && <Notice tone="warning">{link.state_text}</Notice>}
      <p>
        {say("link_ends", { time: formatTime(link.expires) })} {link.uses > 0 ? say("link_opened", { n: link.uses }) : say("link_unopened")}{" "}
        {link.wrong_passcodes > 0 && say("link_guessed", { n: link.wrong_passcodes })}
      </p>
      {link.newer_records > 0 && (
        <Notice tone="warning">
          <p>{say("link_lacks", { n: link.newer_records })}</p>
          <a class="button" href={addressOf("health", "summary")}>
            {say("new_link")}
          </a>
        </Notice>
      )}
      <div class="actions">
        {link.url && <Button onPress={() => setShown(true)}>{say("show_link")}</Button>}
        <Button kind="danger" onPress={onStop}>
          {say("stop_link")}
        </Button>
      </div>
      {isShown && link.url && (
        <Dialog title={titleOf(link)} onClose={() => setShown(false)}>
          <LinkCode of={link} />
        </Dialog>
      )}
    </Card>
  );
}
