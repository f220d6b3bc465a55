// Every page as other people have it: in another language or at another width, dark.
import { Person } from './person.mjs';
import { desk, doctor, patient } from './town.mjs';

const pagesOf = (her) => ({
  [patient]: [['accesses'], ['records'], ['records', 'h1:1.1'], ['records', 'summary'], ['sharing'], ['sharing', 'give'], ['emergency'], ['safety']],
  [doctor]: [['patients'], ['patients', her], ['patients', her, 'ask'], ['patients', her, 'write'], ['emergency'], ['you']],
  [desk]: [
    ['today'], ['patients'], ['patients', her], ['patients', 'invite'], ['patients', 'readmit', her], ['doctors'], ['doctors', 'invite'], ['records'], ['log'],
    ['today', 'members'],
  ],
});

export async function otherwise(browser, net, wrong, screen) {
  const { identity } = await net.of(patient, 'patient', 'status', '--offline');
  await Promise.all(Object.entries(pagesOf(identity)).map(async ([name, pages]) => {
    const person = await Person.open(browser, net.linkOf(name), wrong, { ...screen, colorScheme: 'dark' });
    for (const path of pages) {
      await person.go(...path);
      await person.look();
    }
    if (/\p{Script=Han}/u.test(await person.page.title()) !== (screen.locale === 'zh-CN')) person.note('it is in the wrong language');
    await person.page.context().close();
  }));
}
