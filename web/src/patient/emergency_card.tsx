// The emergency card, on paper and for the lock screen.
import { useEffect, useState } from "preact/hooks";
import { formatDate } from "../format.ts";
import { Button, Loading, Tick, Troubles } from "../parts/index.ts";
import { Qr } from "../parts/qr.tsx";
import { save } from "../save.ts";
import { say } from "../words/patient.ts";
import { say as sayTakeOut } from "../words/take_out.ts";
import { CardDetails, useCardDetails } from "./card_details.tsx";
import { cardVersion, keepCard, keptCards } from "./kept_cards.ts";
import { ConfirmedChange, type Setup, whyStalled } from "./lock_change.tsx";
import { paintLockScreen } from "./lock_screen.ts";
import { call } from "./operations.ts";
import { OwnNameField, useOwnName } from "./own_name.tsx";
import { useEndOfRepresentation, useRepresented } from "./representative.tsx";

function ReplaceCard({ status, onChange }: Setup) {
  const [isLost, setLost] = useState(false);
  const replace = async () => {
    await call("emergency-card", { ...(isLost ? { new: true } : { renew: true }), patience: 0 });
    setLost(false);
    await onChange();
  };
  return (
    <ConfirmedChange label={say("new_card")} effect={say(isLost ? "lost_card_why" : "new_card_why")} change={replace}>
      <Troubles of={{ error: whyStalled(status) }} />
      <Tick label={say("card_is_lost")} isTicked={isLost} onTick={setLost} />
    </ConfirmedChange>
  );
}

export function MakeCard({ status, onChange }: Setup) {
  const label = say(useRepresented() ? "make_their_card" : "make_card");
  const make = () => call("emergency-card", { new: true, replace: status.enrol_again, patience: 0 }).then(onChange);
  if (useEndOfRepresentation()) return null;
  if (status.locks.includes("card")) return <ReplaceCard status={status} onChange={onChange} />;
  if (status.enrol_again) return <ConfirmedChange label={label} effect={say("replaces_scan")} change={make} />;
  return (
    <Button kind="main" onPress={make}>
      {label}
    </Button>
  );
}

export function EmergencyCard({ status, onChange }: Setup) {
  const [loaded, setLoaded] = useState({ version: "", error: "" });
  const [showsNumber, setShowsNumber] = useState(false);
  const name = useRepresented();
  const hasCard = status.locks.includes("card");
  const version = cardVersion(status);
  const cancelWhy = useEndOfRepresentation() ? say("cancel_their_card_why", { name }) : say("cancel_card_why");
  const card = keptCards.get(version);
  const error = loaded.version === version ? loaded.error : "";
  useEffect(() => {
    if (!version) return;
    keepCard(version, () => call("emergency-card", { offline: true })).then(
      () => setLoaded({ version, error: "" }),
      (reason: Error) => setLoaded({ version, error: reason.message }),
    );
  }, [version]);
  const cancel = () => call("emergency-remove", { lock: "card", patience: 0 }).then(onChange);
  return (
    <section class={card?.code || showsNumber ? "year on-paper" : "year"}>
      <h2>{name ? say("card_of", { name }) : say("emergency_card")}</h2>
      <Troubles of={{ error }} />
      {status.card_waits && <p role="status">{say("card_waits")}</p>}
      {version && !card && !error && <Loading />}
      {hasCard && card?.code && <PaperCard code={card.code} made={card.made} />}
      <p>{name ? say("their_card_is_key", { name }) : say("card_is_key")}</p>
      {hasCard && card && !card.code && <p>{say("card_elsewhere")}</p>}
      <div class="actions">
        <MakeCard status={status} onChange={onChange} />
        {hasCard && <ConfirmedChange label={say("cancel_card")} effect={cancelWhy} change={cancel} />}
        {!hasCard && !showsNumber && (
          <Button kind="plain" onPress={() => setShowsNumber(true)}>
            {say("number_card")}
          </Button>
        )}
      </div>
      {!hasCard && showsNumber && <p>{say("number_card_why")}</p>}
      {!hasCard && showsNumber && <PaperCard code={status.identity} />}
    </section>
  );
}

function PaperCard({ code, made }: { code: string; made?: number }) {
  const name = useOwnName();
  const isForOther = !!useRepresented();
  const { details, isKnown, lines } = useCardDetails();
  const [isOnPicture, setOnPicture] = useState(false);
  const notePrinted = () => details && (details.choice !== "off" || details.adopted) && call("emergency-set-details", { printed: true });
  const printCard = async () => {
    print();
    await notePrinted();
  };
  const savePicture = async () => {
    const isSaved = await save(await paintLockScreen(code, name, isOnPicture ? lines : []), "caduceus.png");
    if (isSaved && isOnPicture) await notePrinted();
  };
  return (
    <>
      <div class="paper-card">
        <Qr text={code} label={say("emergency_card")} />
        <div>
          <h3>{say("purse_head")}</h3>
          {name && (
            <p>
              <strong dir="auto">{name}</strong>
            </p>
          )}
          {lines.map((line) => (
            <p key={line} class="card-detail">
              {line}
            </p>
          ))}
          <p>{say("purse_text")}</p>
          <p class="hint">{code}</p>
          {made && <p class="hint">{formatDate(made)}</p>}
        </div>
      </div>
      <OwnNameField />
      {details && <CardDetails of={details} />}
      {lines.length > 0 && <Tick label={sayTakeOut("on_lock_screen")} isTicked={isOnPicture} onTick={setOnPicture} />}
      {!isKnown && <Loading />}
      {isKnown && (
        <div class="actions">
          <Button icon="print" onPress={printCard}>
            {say("print_card")}
          </Button>
          <Button icon="download" onPress={savePicture}>
            {say(isForOther ? "save_their_picture" : "save_picture")}
          </Button>
        </div>
      )}
    </>
  );
}
