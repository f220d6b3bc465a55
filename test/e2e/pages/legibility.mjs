// The further rules for a patient's screens: none of the program's own terms, and whole words at twice the text size.
const forbidden = /.{0,40}(?:(?<!\/)wallet|\bchains?\b|keyslot|sealed|passphrase|钱包|口令|链(?!接)).{0,40}/gi; // /wallet is the app's address

// Runs in the page. Codes and addresses have no words, so they may break anywhere.
function brokenWords() {
  const broken = new Set();
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    if (!node.parentElement.checkVisibility() || node.parentElement.closest('code')) continue;
    for (const { 0: word, index } of node.data.matchAll(/\w+:[\w/]\S*|[A-Za-z]{2,}|\d[\d.]*\d/g)) {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const lines = new Set([...range.getClientRects()].filter((one) => one.width > 0).map((one) => Math.round(one.top)));
      if (lines.size > 1 && !word.includes(':')) broken.add(word);
    }
  }
  return [...broken];
}

// Notes what is wrong with the person's screen. `whileLarge` runs while the text is enlarged.
export async function checkLegibility(person, whileLarge) {
  const { page } = person;
  for (const text of (await page.innerText('body')).match(forbidden) ?? []) person.note(`it uses a technical term: ${text}`);
  const setTextSize = (size) => page.evaluate((value) => document.documentElement.style.setProperty('font-size', value), size);
  await setTextSize('200%');
  for (const word of await page.evaluate(brokenWords)) person.note(`at 200 % it breaks "${word}"`);
  if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) person.note('at 200 % it is wider than the screen');
  await whileLarge?.();
  await setTextSize('');
}
