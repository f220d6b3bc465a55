// Evens out how a name was typed, by the browser's Unicode data.

// Returns NFKD, case-folded. JavaScript has no case folding, but a round through both cases differs only in the final sigma.
export const caseless = (text: string) =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replaceAll("ς", "σ")
    .replace(/\p{DI}/gu, "");

// Also removes all marks, for filtering a list.
export const folded = (text: string) => caseless(text).replace(/\p{M}/gu, "");
