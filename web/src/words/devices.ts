// What the patient's app says about the list of devices.
import { wordsOf } from "./table.ts";

export const { say, table } = wordsOf({
  devices: ["Your devices", "您的设备"],
  this_device: ["This device", "本设备"],
  device_dates: ["Added {added}, last used {used}", "{added}添加，上次使用于{used}"],
  add_device: [
    "To add a phone or computer, open Caduceus on it and enter your recovery code. All your devices show the same records and sharing.",
    "要添加手机或电脑，请在那台设备上打开 Caduceus 并输入恢复码。各设备上的病历和授权会保持一致。",
  ],
});
