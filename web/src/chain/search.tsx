// One field for whatever somebody has: a number, a hash, a hospital's name.
import { useState } from "preact/hooks";
import { Notice } from "../parts/index.ts";
import { say } from "../words/chain.ts";
import { blockName } from "./block_link.tsx";
import { ask, type Found, pageWithHash } from "./data.ts";
import { useHospitalNames } from "./hospital_name.tsx";
import { addressOf, go } from "./route.ts";

function linkOf(found: Found): { address: string; text: string } {
  if ("record" in found) return { address: addressOf("record", found.record), text: say("found_record") };
  if ("hospital" in found) return { address: `${addressOf()}#hospitals`, text: say("found_hospital", { name: found.hospital }) };
  const height = String(found.height);
  const path = found.hash ? [found.chain, height, found.hash] : [found.chain, height];
  return { address: addressOf(...path), text: blockName(found.chain, height) };
}

export function Search() {
  const [text, setText] = useState("");
  const [links, setLinks] = useState<{ address: string; text: string }[]>([]);
  const [trouble, setTrouble] = useState("");
  const { findByName } = useHospitalNames();
  const find = async (event: Event) => {
    event.preventDefault();
    setLinks([]);
    setTrouble("");
    if (!text.trim()) return;
    try {
      const answer = await ask<{ found: Found[] }>(["search"], `?q=${encodeURIComponent(text.trim())}`);
      const hospital = findByName(text.trim()); // the gateway's search knows only ids
      const all = (answer?.found ?? (hospital ? [{ hospital }] : [])).map(linkOf);
      const opened = pageWithHash.get(text.trim().toLowerCase());
      if (all.length === 0 && !opened) return setTrouble(say("nothing_found"));
      if (all.length > 1) return setLinks(all);
      setText("");
      go(all[0]?.address ?? addressOf(...opened!));
    } catch (error) {
      setTrouble((error as Error).message);
    }
  };
  return (
    <div class="searching">
      <form class="find" role="search" onSubmit={find}>
        <input
          type="search"
          aria-label={say("search")}
          placeholder={say("search_hint")}
          maxLength={100}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
        <button class="main">{say("find")}</button>
      </form>
      {trouble && <Notice tone="warning">{trouble}</Notice>}
      {links.length > 0 && (
        <Notice title={say("found_several")}>
          <ul class="list">
            {links.map((link) => (
              <li key={link.address}>
                <a href={link.address} onClick={() => setLinks([])}>
                  {link.text}
                </a>
              </li>
            ))}
          </ul>
        </Notice>
      )}
    </div>
  );
}
