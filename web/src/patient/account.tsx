// The Account tab: a menu, and the page of each of its entries.
import type { ComponentChildren } from "preact";
import { formatTime } from "../format.ts";
import { Button, type IconName, Loading, Page, Troubles } from "../parts/index.ts";
import { addressOf, type Path } from "../route.ts";
import { say as sayHospitals } from "../words/hospitals.ts";
import { say as sayLeaving } from "../words/leaving.ts";
import { say } from "../words/patient.ts";
import { say as sayTakeOut } from "../words/take_out.ts";
import { DeviceList } from "./devices.tsx";
import { DownloadAll } from "./download_all.tsx";
import { Exports } from "./exports.tsx";
import { Hospitals } from "./hospitals.tsx";
import { LeaveForm } from "./leaving.tsx";
import { Menu, MenuLink } from "./menu.tsx";
import { NotificationSettings } from "./notifications.tsx";
import { call, isSafe, type Status, useReport } from "./operations.ts";
import { RecoveryCard } from "./recovery_card.tsx";

export interface AccountEntry {
  path: string; // its address is #/account/PATH
  icon: IconName;
  title: string; // in the menu, and as the page's heading
  hint?: ComponentChildren;
  content: (rest: Path) => ComponentChildren;
}

// What only the app in a phone's browser has.
export interface AccountExtras {
  entries?: AccountEntry[];
  devices?: ComponentChildren; // more content for the Devices page
  actions?: ComponentChildren; // buttons below the menu
}

function entriesOf(status: Status | undefined, extras: AccountExtras): AccountEntry[] {
  return [
    {
      path: "hospitals",
      icon: "hospital",
      title: sayHospitals("hospitals"),
      content: ([hospital]) => (hospital ? <LeaveForm hospital={hospital} /> : <Hospitals />),
    },
    { path: "notifications", icon: "bell", title: say("notifications"), content: () => <NotificationSettings /> },
    { path: "devices", icon: "phone", title: say("devices"), content: () => <Devices>{extras.devices}</Devices> },
    {
      path: "recovery",
      icon: "safety",
      title: say("recovery"),
      hint: status && !isSafe(status) && say("protect_why"),
      content: () => <Recovery />,
    },
    ...(extras.entries ?? []),
    { path: "download", icon: "download", title: sayTakeOut("download_all"), content: () => <DownloadAll /> },
    { path: "close", icon: "close", title: sayLeaving("close_account"), content: () => <LeaveForm /> },
  ];
}

export function AccountPage({ path: [first, ...rest], extras }: { path: Path; extras: AccountExtras }) {
  const { report: status, again, error } = useReport("status", { offline: true });
  const entries = entriesOf(status, extras);
  const open = entries.find((one) => one.path === first);
  if (open) {
    return (
      <Page title={open.title} up={["account"]}>
        {open.content(rest)}
      </Page>
    );
  }
  return (
    <Page title={say("account")}>
      <Troubles of={{ error }} />
      <Menu>
        {entries.map(({ path, icon, title, hint }) => (
          <MenuLink key={path} href={addressOf("account", path)} icon={icon} title={title} hint={hint} />
        ))}
      </Menu>
      <div class="actions">
        {extras.actions}
        <Button onPress={() => call("sync", {}).then(again)}>{say("fetch_now")}</Button>
      </div>
      {status && (
        <p class="hint">
          {status.last_sync === null ? say("current_never") : say("current_as_of", { time: formatTime(status.last_sync) })}
        </p>
      )}
    </Page>
  );
}

function Devices({ children }: { children: ComponentChildren }) {
  return (
    <>
      <DeviceList />
      {children}
    </>
  );
}

function Recovery() {
  const { report: status, again, error } = useReport("status", { offline: true });
  return (
    <>
      <Troubles of={{ error }} />
      {status ? <RecoveryCard of={status} onChange={again} /> : !error && <Loading />}
      <Exports />
    </>
  );
}
