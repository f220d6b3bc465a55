// The Account tab: hospitals, notifications, devices and recovery.
import type { ComponentChildren } from "preact";
import { formatTime } from "../format.ts";
import { Button, Loading, Page, Troubles } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/patient.ts";
import { DeviceList } from "./devices.tsx";
import { Exports } from "./exports.tsx";
import { Hospitals } from "./hospitals.tsx";
import { Menu, MenuLink } from "./menu.tsx";
import { NotificationSettings } from "./notifications.tsx";
import { call, isSafe, useReport } from "./operations.ts";
import { RecoveryCard } from "./recovery_card.tsx";

export function AccountPage({ more }: { more?: ComponentChildren }) {
  const { report: status, again, error } = useReport("status", { offline: true });
  return (
    <Page title={say("account")}>
      <Troubles of={{ error }} />
      <Menu>
        <MenuLink href={addressOf("account", "notifications")} icon="bell" title={say("notifications")} />
        <MenuLink href={addressOf("account", "devices")} icon="phone" title={say("devices")} />
        <MenuLink
          href={addressOf("account", "recovery")}
          icon="safety"
          title={say("recovery")}
          hint={status && !isSafe(status) && say("protect_why")}
        />
      </Menu>
      <Hospitals />
      {more}
      {status && (
        <p class="hint">
          {status.last_sync === null ? say("current_never") : say("current_as_of", { time: formatTime(status.last_sync) })}
        </p>
      )}
      <div class="actions">
        <Button onPress={() => call("sync", {}).then(again)}>{say("fetch_now")}</Button>
      </div>
    </Page>
  );
}

export function NotificationsPage() {
  return (
    <Page title={say("notifications")} up={["account"]}>
      <NotificationSettings />
    </Page>
  );
}

export function DevicesPage({ more }: { more?: ComponentChildren }) {
  return (
    <Page title={say("devices")} up={["account"]}>
      <DeviceList />
      {more}
    </Page>
  );
}

export function RecoveryPage() {
  const { report: status, again, error } = useReport("status", { offline: true });
  return (
    <Page title={say("recovery")} up={["account"]}>
      <Troubles of={{ error }} />
      {status ? <RecoveryCard of={status} onChange={again} /> : !error && <Loading />}
      <Exports />
    </Page>
  );
}
