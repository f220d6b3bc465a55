// The parts of the sign-in and account pages that concern the EHR: single sign-on, and linking the account for it.
import { useEffect, useState } from "preact/hooks";
import { isLaunched } from "../framing.ts";
import { Button, Card, Details, Form, Notice, Page, TextField } from "../parts/index.ts";
import { say as sayHouse } from "../words/house.ts";
import { say, tell } from "../words/sign_on.ts";
import { ask, type House } from "./calls.ts";

// Stands in for the sign-in page in an EHR's frame, where nobody can see whose page asks for the passphrase.
export function OwnWindow({ house }: { house: House }) {
  return (
    <Page title={say("own_window")} lead={say("own_window_why")}>
      {house.ended && <Notice>{house.ended}</Notice>}
      <div class="actions">
        <a class="button main" href={`/chart${location.hash}`} target="_blank" rel="noreferrer">
          {say("open_window")}
        </a>
      </div>
      {house.single_sign_on && <p class="quiet">{say("link_next_time")}</p>}
    </Page>
  );
}

export function SignOnOffer({ house }: { house: House }) {
  if (!house.single_sign_on || house.name) return null;
  if (isLaunched) return <p class="quiet">{say("link_next_time")}</p>;
  return (
    <div class="actions">
      <a class="button" href={location.hash ? `/launch?to=${encodeURIComponent(location.hash)}` : "/launch"}>
        {say("sign_on")}
      </a>
    </div>
  );
}

interface LinkInput {
  house: House;
  again: () => Promise<void>;
}

export function AccountLink({ house, again }: LinkInput) {
  const [passphrase, setPassphrase] = useState("");
  const [ticket, setTicket] = useState(/^#link=(\w+)$/.exec(location.hash)?.[1]);
  if (!house.single_sign_on) return null;
  const begin = async () => location.assign((await ask<{ url: string }>("/sign-on/link", passphrase)).url);
  const done = async () => {
    await again();
    history.replaceState(null, "", "/house");
    setTicket(undefined);
  };
  if (ticket) return <Candidate ticket={ticket} done={done} />;
  return (
    <Card title={say("title")}>
      {house.linked ? (
        <>
          <p>{tell("linked_to", { account: house.linked })}</p>
          <div class="actions">
            <Button onPress={() => ask("/sign-on/unlink", "").then(again)}>{say("unlink")}</Button>
          </div>
        </>
      ) : (
        <>
          <p>{say("link_why")}</p>
          <Details summary={say("link")}>
            <Form send={say("to_provider")} onSend={begin}>
              <p>{say("link_risk")}</p>
              <TextField
                label={sayHouse("passphrase")}
                type="password"
                required
                autocomplete="current-password"
                value={passphrase}
                onValue={setPassphrase}
              />
            </Form>
          </Details>
        </>
      )}
    </Card>
  );
}

// A colleague may still have been signed in at the provider, so the doctor sees whose account has come back.
function Candidate({ ticket, done }: { ticket: string; done: () => Promise<void> }) {
  const [{ account, error }, set] = useState<{ account?: string; error?: string }>({});
  useEffect(() => {
    ask<{ account: string }>(`/sign-on/candidate?ticket=${ticket}`, "").then(set, (reason: Error) => set({ error: reason.message }));
  }, [ticket]);
  return (
    <Card title={say("is_yours")}>
      {error && <Notice tone="bad">{error}</Notice>}
      {account && <p>{tell("came_back", { account: <strong dir="auto">{account}</strong> })}</p>}
      <div class="actions">
        {account && (
          <Button kind="main" onPress={() => ask(`/sign-on/confirm?ticket=${ticket}`, "").then(done)}>
            {say("confirm")}
          </Button>
        )}
        <Button onPress={done}>{say("do_not_link")}</Button>
      </div>
    </Card>
  );
}
