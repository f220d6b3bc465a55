// A step of the first run: the emergency card.
import { Button, Page } from "../parts/index.ts";
import { call } from "../patient/operations.ts";
import { go } from "../route.ts";
import { say } from "../words/patient.ts";

export function FirstCard({ onDone }: { onDone: () => Promise<void> }) {
  const make = async () => {
    await call("emergency-card", { patience: 0 });
    go("emergency");
    await onDone();
  };
  return (
    <Page title={say("emergency_card")} lead={say("first_card_why")}>
      <p>{say("card_is_key")}</p>
      <div class="actions">
        <Button kind="main" onPress={make}>
          {say("make_card")}
        </Button>
        <Button kind="plain" onPress={onDone}>
          {say("card_later")}
        </Button>
      </div>
    </Page>
  );
}
