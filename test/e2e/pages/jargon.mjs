// The rule that no page shows a bare id, a path, a command or a chain's name outside a <details> fold and the explorer.
const rules = {
  'an id': /\b(?:hospital|doctor|patient|pn-med|miner):[a-z0-9]|\bh\d\b|\bdr-[a-z]|\b(?=\d*[a-f])[0-9a-f]{8,}\b/,
  'a path': /(?:^|[\s(（：“"])[.~]{0,2}\/[\w.-]+\/[\w.-]/,
  'a command': /\bcaduceus [a-z]|(?:^|\s)--[a-z]/,
  "a chain's name": /\b(?:SUP|MED|[SM]blocks?)\b/,
};

// Runs in the page. Returns what is seen or read out; a fold's summary is, and what somebody types into a field is their own.
function shownTexts() {
  const texts = [{ text: document.title }];
  for (const element of document.body.querySelectorAll(':not(textarea)')) {
    const outside = element.closest('summary')?.parentElement.parentElement ?? element;
    const isFolded = outside.closest('details, dialog')?.localName === 'details';
    if (isFolded || !(element.closest('select') ?? element).checkVisibility()) continue;
    const own = [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data);
    const isCode = !!element.closest('.paper-card, .invitation code, .qr');
    for (const text of [own.join(''), ...['aria-label', 'placeholder', 'alt'].map((name) => element.getAttribute(name))]) {
      if (text) texts.push({ text, isCode });
    }
  }
  return texts;
}

// Returns a sentence for each text that breaks the rule. A code that is there to be scanned or typed elsewhere is no bare id.
export async function jargonOn(page) {
  if (new URL(page.url()).pathname.startsWith('/chain')) return [];
  return (await page.evaluate(shownTexts)).flatMap(({ text, isCode }) =>
    Object.entries(rules)
      .filter(([what, rule]) => rule.test(text) && !(isCode && what === 'an id'))
      .map(([what]) => `it shows ${what}: ${text.slice(0, 200)}`),
  );
}
