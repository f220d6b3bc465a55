// Completes a receipt that was saved before its block was final (docs/formats.md, "Receipts").

export interface LaterParts {
  above: string[];
  anchor: string;
  epochs?: string[]; // an answer that a browser has kept from an older program has none
}

// Returns the text of the whole receipt. One of epoch 0 has no list of epochs.
export function completed(text: string, { above, anchor, epochs = [] }: LaterParts): string {
  const file = { ...JSON.parse(text), epoch: epochs.length, above, anchor, epochs: epochs.length > 0 ? epochs : undefined };
  return `${JSON.stringify(file, null, 1)}\n`;
}
