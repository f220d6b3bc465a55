// Finds the amber and red caveats on a screen. A healthy network shows none, and one fault shows exactly one.

// The last one is the patient's app's folded notice of an outage.
const caveats = '.notice.warning, .notice.bad, .caution, .app-news > details > summary';
// What is marked inside these is a clinical flag, such as an allergy or a critical result.
const clinical = '.entries, .glance, .results';

/**
 * Watches the charts that a page draws from now on, however briefly.
 * @returns {Promise<() => Promise<string[]>>} returns what they have said that a healthy chart of a patient with allergies must not say.
 */
export async function watchLoading(page) {
  const seen = await page.evaluateHandle(() => {
    const all = new Set();
    const note = () => {
      const boxes = [...document.querySelectorAll('.patient-chart .notice')].map((one) => one.textContent ?? '');
      const others = [...document.querySelectorAll('[data-section=allergies], .glance, .patient-chart a.button')];
      for (const text of boxes) if (/not fully loaded|part of the emergency index/.test(text)) all.add(text);
      for (const { textContent: text } of others) if (/Nothing was found|What went wrong/.test(text ?? '')) all.add(text);
    };
    new MutationObserver(note).observe(document.body, { subtree: true, childList: true, characterData: true });
    return all;
  });
  return () => seen.evaluate((all) => [...all]);
}

/** @returns {Promise<string[]>} the text of each caveat that is visible on a Playwright page. One inside another is a part of that. */
export function caveatsOn(page) {
  const textsOf = (all, [outer, flags]) =>
    all.filter((one) => !one.closest(flags) && !one.parentElement.closest(outer)).map((one) => one.textContent.trim());
  return page
    .locator(caveats)
    .filter({ visible: true })
    .evaluateAll(textsOf, ['.notice.warning, .notice.bad, .app-news > details > div', clinical]);
}
