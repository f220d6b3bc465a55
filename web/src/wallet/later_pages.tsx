// What a phone loads while the patient is busy with the first screens.
export { OpenWallet } from "./open_wallet.tsx";
