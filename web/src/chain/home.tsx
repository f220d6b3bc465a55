// The first page: whether a record is unchanged, both chains as they grow, and who keeps them.
import { useEffect } from "preact/hooks";
import { formatClock, formatDay, formatNumber } from "../format.ts";
import { Card, Details, Loading, Notice, Page } from "../parts/index.ts";
import { say } from "../words/chain.ts";
import { ageOf, type Overview, useLive } from "./data.ts";
import { ChainGraph } from "./graph.tsx";
import { ReceiptCard } from "./receipt_card.tsx";

export function Home() {
  const { data, error, since } = useLive<Overview>([]);
  useEffect(() => {
    if (data && location.hash) document.getElementById(location.hash.slice(1))?.scrollIntoView();
  }, [!data]);
  return (
    <Page title={data ? say("title", { consortium: data.consortium }) : say("home")} lead={say("lead")}>
      <ReceiptCard hospital={data?.hospital ?? location.host} />
      {error && data && <Notice tone="warning">{say("silent", { hospital: data.hospital, time: formatClock(since) })}</Notice>}
      {!data && (error ? <Notice tone="warning">{say("not_loaded")}</Notice> : <Loading />)}
      {data && <Chains of={data} />}
      {data && <Hospitals of={data} />}
      {data && <Emergencies of={data} />}
      <Details summary={say("not_here")}>
        <p>{say("not_here_1")}</p>
        <p>{say("not_here_2")}</p>
      </Details>
      <Details summary={say("wallet")}>
        <p>{say("wallet_hash")}</p>
        <p>
          <code>{WALLET_HASH}</code>
        </p>
      </Details>
    </Page>
  );
}

function Chains({ of }: { of: Overview }) {
  return (
    <section class="chains">
      <h2>
        {say("chains")} <span class="quiet">{say("of_hospital", { hospital: of.hospital })}</span>
      </h2>
      <ChainGraph of={of} />
      <p class="hint">{say("chains_how")}</p>
    </section>
  );
}

function Hospitals({ of }: { of: Overview }) {
  return (
    <Card title={<span id="hospitals">{say("hospitals")}</span>}>
      <table class="results">
        <thead>
          <tr>
            <th scope="col">{say("hospital")}</th>
            <th scope="col">{say("signed")}</th>
          </tr>
        </thead>
        <tbody>
          {of.hospitals.map((one) => (
            <tr key={one.name}>
              <th scope="row">{one.name}</th>
              <td>{one.height === null ? say("signed_nothing") : say("signed_block", { height: String(one.height), age: ageOf(one.time!) })}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="hint">{say("hospitals_how")}</p>
    </Card>
  );
}

function Emergencies({ of }: { of: Overview }) {
  return (
    <Card title={say("emergencies")}>
      {of.emergencies.length === 0 ? (
        <p>{say("no_emergencies")}</p>
      ) : (
        <table class="results">
          <thead>
            <tr>
              <th scope="col">{say("day")}</th>
              <th scope="col">{say("opened")}</th>
              <th scope="col">{say("read")}</th>
            </tr>
          </thead>
          <tbody>
            {[...of.emergencies].reverse().map((one) => (
              <tr key={`${one.day} ${one.hospital}`}>
                <th scope="row">
                  {formatDay(new Date(one.day).toISOString().slice(0, 10))}, {one.hospital}
                </th>
                <td>{formatNumber(one.opened)}</td>
                <td>{formatNumber(one.read)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <p class="hint">{say("emergencies_how")}</p>
    </Card>
  );
}
