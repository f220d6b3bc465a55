// One block of the hospitals' own chain. Of what is in it stand here only counts.
import { formatList, formatTime } from "../format.ts";
import { Card, Details, Facts } from "../parts/index.ts";
import { say } from "../words/chain.ts";
import { type Sblock, useLive } from "./data.ts";
import { Loaded, Neighbours } from "./mblock.tsx";
import { addressOf } from "./route.ts";

function entriesOf({ transactions: counts }: Sblock): string {
  const accounts = counts.accounts + counts.patient_accounts;
  const all = [
    counts.emergencies > 0 && say("emergencies_n", { n: counts.emergencies }),
    counts.revocations > 0 && say("revocations_n", { n: counts.revocations }),
    counts.disputes > 0 && say("disputes_n", { n: counts.disputes }),
    counts.answers > 0 && say("answers_n", { n: counts.answers }),
    accounts > 0 && say("accounts_n", { n: accounts }),
    counts.members > 0 && say("members_n", { n: counts.members }),
  ];
  return formatList(all.filter((one) => one !== false)) || say("no_entries");
}

function Confirms({ of: [from, to] }: { of: [number, number] }) {
  return (
    <a href={addressOf("med", String(to))}>
      {from === to ? say("confirms_block", { to: String(to) }) : say("confirms_blocks", { from: String(from), to: String(to) })}
    </a>
  );
}

export function SblockPage({ height }: { height: string }) {
  const live = useLive<Sblock>(["sup", height], () => true);
  return (
    <Loaded of={live} title={say("sblock", { height })}>
      {(block) => (
        <>
          <Card>
            <Facts
              of={[
                [say("mined"), formatTime(block.time)],
                [
                  say("signers"),
                  say("signers_of", {
                    signers: formatList(block.signers),
                    n: block.signers.length,
                    all: block.hospitals,
                    enough: block.enough,
                  }),
                ],
                [say("confirms"), block.confirms && <Confirms of={block.confirms} />],
                [say("saw"), <Seen of={block} />],
                [say("entries"), entriesOf(block)],
              ]}
            />
          </Card>
          <Neighbours chain="sup" height={block.height} />
          <Details summary={say("for_programs")}>
            <Facts
              of={[
                [say("hash"), <code>{block.hash}</code>],
                [say("previous"), <code>{block.previous}</code>],
                [say("epoch"), String(block.epoch)],
                [say("view"), String(block.view)],
                [say("header"), <code>{block.header}</code>],
              ]}
            />
            <a href={`${addressOf("sup", height)}.json`}>{say("as_json")}</a>
          </Details>
        </>
      )}
    </Loaded>
  );
}

function Seen({ of: { observed } }: { of: Sblock }) {
  if (observed.length === 0) return <>{say("no_entries")}</>;
  return (
    <ul class="list">
      {observed.map((one) => (
        <li key={one.hash}>
          <a href={addressOf("med", String(one.height), one.hash)}>{say("mblock", { height: String(one.height) })}</a>
        </li>
      ))}
    </ul>
  );
}
