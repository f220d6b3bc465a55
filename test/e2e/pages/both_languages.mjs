// Checks a screen in both languages and with large text, and saves screenshots if the story was given a folder.
import { join } from 'node:path';

const folder = process.argv[3] ?? process.env.SCREENSHOTS;

export async function look(person, name) {
  for (const [button, language] of [
    ['中文', 'zh'],
    ['English', 'en'],
  ]) {
    await person.page.locator('button', { hasText: button }).first().dispatchEvent('click');
    await person.page.locator(`html[lang^=${language}]`).waitFor();
    await person.look();
    if (folder) await person.page.screenshot({ path: join(folder, `${name}-${language}.png`), fullPage: true });
  }
  const setTextSize = (size) => person.page.evaluate((value) => document.documentElement.style.setProperty('font-size', value), size);
  await setTextSize('200%');
  await person.look();
  await setTextSize('');
}
