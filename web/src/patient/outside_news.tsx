// What Home and the history say about links and the printed card.
import type { HealthLinkRow, LinkUseRow } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { addressOf } from "../route.ts";
import { say, tell } from "../words/take_out.ts";
import { Menu, MenuLink } from "./menu.tsx";
import { useReport } from "./operations.ts";

export const linkUseWords = (use: LinkUseRow) => ({
  time: use.time,
  title: tell("link_used", { name: use.recipient }),
  hint: [formatTime(use.time), use.label, say("name_unchecked")].filter(Boolean).join(" · "),
});

function linkWarning(link: HealthLinkRow, isNewest: boolean): string {
  const hasFailed = isNewest && link.expires > Date.now() && (link.state === "locked" || link.state === "withdrawn");
  if (hasFailed || link.state === "revoking") return link.state_text;
  return link.newer_records > 0 ? say("link_lacks", { n: link.newer_records }) : "";
}

export function OutdatedCopies() {
  const links = useReport("health-link-list", { offline: true }).report?.links ?? [];
  const card = useReport("emergency-details", { offline: true }).report;
  const warning = links.map((one, i) => linkWarning(one, i === 0)).find(Boolean);
  return (
    <Menu>
      {card?.outdated && <MenuLink href={addressOf("emergency")} icon="emergency" title={say("reprint")} hint={say("card_outdated")} />}
      {warning && <MenuLink href={addressOf("sharing")} icon="share" title={say("check_links")} hint={warning} />}
    </Menu>
  );
}
