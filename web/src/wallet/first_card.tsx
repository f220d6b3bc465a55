// A step of the first run: the emergency card.
import { Button, Page } from "../parts/index.ts";
import { call, useReport } from "../patient/operations.ts";
import { useRepresented } from "../patient/representative.tsx";
import { go } from "../route.ts";
import { say } from "../words/patient.ts";

export function FirstCard({ onDone }: { onDone: () => Promise<void> }) {
  const name = useRepresented();
  const isSmall = useReport("status", { offline: true }).report?.small_network;
  const make = async () => {
    await call("emergency-card", { patience: 0 });
    go("emergency");
    await onDone();
  };
  if (isSmall) {
    return (
      <Page title={say("no_cards_yet")} lead={say("small_network")}>
        <div class="actions">
          <Button kind="main" onPress={onDone}>
            {say("exclude_continue")}
          </Button>
        </div>
      </Page>
    );
  }
  return (
    <Page
      title={name ? say("card_of", { name }) : say("emergency_card")}
      lead={name ? say("their_card_why", { name }) : say("first_card_why")}
    >
      <p>{name ? say("their_card_is_key", { name }) : say("card_is_key")}</p>
      <div class="actions">
        <Button kind="main" onPress={make}>
          {say(name ? "make_their_card" : "make_card")}
        </Button>
        <Button kind="plain" onPress={onDone}>
          {say("card_later")}
        </Button>
      </div>
    </Page>
  );
}
