// Locks the fictional patient's phone. The start page shows it.
export const demoPassword = "caduceus-try";
