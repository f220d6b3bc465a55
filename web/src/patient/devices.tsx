// The phones and computers that can open the patient's records.
import { formatDate } from "../format.ts";
import { Card, Troubles } from "../parts/index.ts";
import { say } from "../words/devices.ts";
import { useReport } from "./operations.ts";

export function DeviceList() {
  const { report, error } = useReport("devices", { offline: true });
  return (
    <Card title={say("devices")}>
      <Troubles of={{ error }} />
      {report?.devices.map(({ device, name, added, used, current }) => (
        <p key={device}>
          <strong dir="auto">{name}</strong>
          <br />
          {current ? say("this_device") : say("device_dates", { added: formatDate(added), used: formatDate(used) })}
        </p>
      ))}
      <p class="hint">{say("add_device")}</p>
    </Card>
  );
}
