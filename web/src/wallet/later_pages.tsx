// What a phone loads while the patient is busy with the first screens.
export { Help } from "../patient/help.tsx";
export { watchFamily } from "./family_codes.ts";
export { KeysPage } from "./lost_phone.tsx";
export { OpenWallet } from "./open_wallet.tsx";
export { RestorePage } from "./restore_file.tsx";
