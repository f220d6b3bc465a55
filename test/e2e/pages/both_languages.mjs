// Checks a screen in both languages and with large text, and saves screenshots if the story was given a folder.
import { join } from 'node:path';

const folder = process.argv[3] ?? process.env.SCREENSHOTS;

export async function look(person, name) {
  for (const [button, language] of [
    ['中文', 'zh'],
    ['English', 'en'],
  ]) {
    await person.page.locator('button', { hasText: button }).first().dispatchEvent('click');
    await person.page.waitForFunction(
      // biome-ignore lint/performance/useDomNodeTextContent: only visible text counts
      (isChinese) => /[\u4e00-\u9fff]{2}/.test(document.querySelector('main').innerText.replace(/中文| \/ .*/g, '')) === isChinese,
      language === 'zh',
    );
    await person.look();
    if (folder) await person.page.screenshot({ path: join(folder, `${name}-${language}.png`), fullPage: true });
  }
  const setTextSize = (size) => person.page.evaluate((value) => document.documentElement.style.setProperty('font-size', value), size);
  await setTextSize('200%');
  await person.look();
  await setTextSize('');
}
