// Shows a SMART Health Link to a doctor outside the network, at a hospital's public gateway.
import "./style.css";
import { render } from "preact";
import { useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { Button, Form, Notice, Page, TextField } from "../parts/index.ts";
import { AttachmentView } from "../records/attachment_view.tsx";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { language, locale, onLanguage, setLanguage } from "../words/language.ts";
import { say } from "../words/viewer.ts";
import { type Link, linkIn, openLink, type Summary } from "./open_link.ts";

function Opener({ link }: { link: Link }) {
  const [recipient, setRecipient] = useState("");
  const [passcode, setPasscode] = useState("");
  const [summary, setSummary] = useState<Summary>();
  if (summary) return <SummaryView of={summary} />;
  return (
    <Page title={say("title")} lead={say("lead")}>
      <Form send={say("open")} onSend={() => openLink(link, recipient, passcode).then(setSummary)}>
        <TextField
          label={say("recipient")}
          hint={say("recipient_hint")}
          required
          value={recipient}
          onValue={(text) => setRecipient(text.trimStart())}
          mostBytes={128}
        />
        <TextField
          label={say("passcode")}
          hint={say("passcode_hint")}
          required
          isSecret
          value={passcode}
          onValue={setPasscode}
          mostBytes={64}
        />
      </Form>
    </Page>
  );
}

function SummaryView({ of: summary }: { of: Summary }) {
  const [patient, ...notes] = summary.heading;
  const [days, time] = [Math.floor((Date.now() - summary.made) / 86_400_000), formatTime(summary.made)];
  const items = (lines: string[]) =>
    lines.map((line, i) => (
      <li key={i} dir="auto">
        {line}
      </li>
    ));
  // The document repeats its notes in the main sections, for viewers that show no heading.
  const ownLines = (lines: string[]) => lines.filter((line) => !notes.includes(line));
  return (
    <Page title={say("title")}>
      <p class="patient" lang={summary.language} dir="auto">
        {patient}
      </p>
      {summary.hasNewerRecords && <Notice tone="bad">{say("newer")}</Notice>}
      <Notice tone={days > 0 ? "warning" : "info"}>{days > 0 ? say("age", { n: days, time }) : say("made", { time })}</Notice>
      <p class="notes" lang={summary.language} dir="auto">
        {notes.join(" ")}
      </p>
      {!summary.language.startsWith(language()) && <p class="hint">{say("untranslated")}</p>}
      {summary.sections.map(({ title, lines, documents }) => (
        <section key={title} class="card" lang={summary.language}>
          <h2>{title}</h2>
          {documents.length === 0 && <ul>{items(ownLines(lines))}</ul>}
          {documents.map(({ description, file }, i) => (
            <article key={i}>
              <h3 dir="auto">{description}</h3>
              <AttachmentView of={file} />
            </article>
          ))}
        </section>
      ))}
      <p>{say("unverified")}</p>
      <div class="actions">
        <Button icon="print" onPress={() => print()}>
          {sayCommon("print")}
        </Button>
        <Button icon="download" onPress={() => save(new Blob([summary.json], { type: "application/fhir+json" }), "summary.json")}>
          {say("save")}
        </Button>
      </div>
    </Page>
  );
}

// Another link in the same tab is another patient, so the key discards what was shown.
function Viewer() {
  const link = linkIn(location.href);
  const other = language() === "zh" ? "en" : "zh";
  return (
    <main id="main" class="viewer">
      <button type="button" class="plain" lang={other === "zh" ? "zh-CN" : "en"} onClick={() => setLanguage(other)}>
        {sayCommon("other_language")}
      </button>
      {link ? <Opener key={location.hash} link={link} /> : <Page title={say("title")} lead={say("no_link")} />}
    </main>
  );
}

function draw(): void {
  document.documentElement.lang = locale();
  render(<Viewer />, document.getElementById("face") ?? document.body);
}

onLanguage(draw);
addEventListener("hashchange", draw);
draw();
