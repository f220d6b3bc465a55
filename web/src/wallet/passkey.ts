// Derives the wallets' passphrase from a passkey, by WebAuthn's PRF extension. No server takes part, so no signature is checked.
import { formatTime } from "../format.ts";
import { say } from "../words/wallet.ts";
import type { Unlock } from "./family.ts";

const extensions = { prf: { eval: { first: new TextEncoder().encode("caduceus unlock 1") } } };
const random = () => crypto.getRandomValues(new Uint8Array(32));
const toBase64 = (bytes: ArrayBuffer) => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const refused = () => Promise.reject(new Error(say("passkey_refused")));

// Whether a passkey is worth offering. Only making one shows whether it derives keys.
export async function mayUsePasskey(): Promise<boolean> {
  if (/^[\d.]+$|:/.test(location.hostname)) return false; // WebAuthn needs a domain name
  try {
    const capabilities = await PublicKeyCredential.getClientCapabilities?.();
    return capabilities?.["extension:prf"] !== false && (await PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable());
  } catch {
    return false;
  }
}

export async function unlockByPasskey(passkey: string): Promise<Unlock> {
  const id = Uint8Array.from(atob(passkey), (letter) => letter.charCodeAt(0));
  const credential = await navigator.credentials
    .get({ publicKey: { challenge: random(), allowCredentials: [{ type: "public-key", id }], userVerification: "required", extensions } })
    .catch(refused);
  const first = (credential as PublicKeyCredential).getClientExtensionResults().prf?.results?.first;
  // Some password managers give a plain array of bytes in place of the standard's buffer.
  const derived = Array.isArray(first) && first.every((byte) => byte === (byte & 255)) ? Uint8Array.from(first) : first;
  if (derived?.byteLength !== 32) throw new Error(say("passkey_unfit"));
  return { passkey, passphrase: toBase64(derived as ArrayBuffer) };
}

// Makes a passkey and uses it as every later unlock will, since what an authenticator says at creation proves nothing.
export async function createPasskey(): Promise<Unlock> {
  const name = `Caduceus, ${formatTime(Date.now())}`; // password managers store this in the clear
  const publicKey: PublicKeyCredentialCreationOptions = {
    challenge: random(),
    rp: { name: "Caduceus" },
    user: { id: random(), name, displayName: name },
    pubKeyCredParams: [-7, -8, -257].map((alg) => ({ type: "public-key", alg })),
    authenticatorSelection: { authenticatorAttachment: "platform", residentKey: "required", userVerification: "required" },
    extensions,
  };
  const credential = await navigator.credentials.create({ publicKey }).catch(refused);
  return unlockByPasskey(toBase64((credential as PublicKeyCredential).rawId));
}
