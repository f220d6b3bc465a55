// What people call hospitals and doctors. Each takes an identity, whole ("hospital:h1#1") or plain ("h1").
const plain = (identity: string) => identity.replace(/^[^:]*:/, "").replace(/#\d+$/, "");

export const hospitalName = plain;
export const doctorName = plain;
