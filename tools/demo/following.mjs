// A family doctor's chart stays true while another hospital treats the patient, whose app is closed.
import { doctor as wardDoctor } from './consent.mjs';
import { expect } from './story.mjs';

export async function following(story, net) {
  const patient = (...args) => net.of('pat-b', 'patient', ...args);
  const about =
    (name) =>
    (command, ...args) =>
      net.of(name, 'doctor', command, '--patient', net.path('pat-b', 'card'), ...args);
  const [family, ward] = [about('dr-chen'), about(wardDoctor)];
  const has = (lines, name) => lines.some((line) => line.name.includes(name));
  const chartWhen = (reader, holds) => story.until(async () => (await reader('chart')).summary, holds);
  const hasWarfarin = (chart) => has(chart.medicines, 'Warfarin');

  const { grant } = await story.step('follow', async () => {
    await family('prescribe', '--medicine', 'Warfarin', '--dosage', '5 mg once a day');
    await story.until(() => patient('summary'), hasWarfarin);
    const { question } = await family('ask', '--purpose', 'family medicine', '--hours', '8760');
    const waiting = () => net.of('dr-chen', 'doctor', 'sync').then(() => patient('requests'));
    await story.until(waiting, ({ requests }) => requests.length > 0);
    const given = await patient('grant', question, '--follow');
    await net.of('dr-chen', 'doctor', 'sync');
    await chartWhen(family, hasWarfarin);
    return { grant: given.grant, hospitals: given.grants.length };
  });
  await story.step('team', async () => {
    await patient('grant', '--team', 'h4', '--purpose', 'hospital stay', '--days', '7');
    await chartWhen(ward, hasWarfarin);
  });
  await story.step('current', async () => {
    await ward('allergy', '--substance', 'Penicillin', '--reaction', 'anaphylaxis');
    await ward('stop', '--entry', 'Warfarin', '--reason', 'brain bleed');
    const chart = await chartWhen(family, (one) => has(one.allergies, 'Penicillin') && has(one.stopped_medicines, 'Warfarin'));
    expect(!hasWarfarin(chart), 'warfarin is still current');
  });
  await story.step('wentOut', async () => {
    const { accesses } = await patient('accesses');
    expect(
      accesses.every((one) => one.concern === ''),
      JSON.stringify(accesses),
    );
    const added = async () => (await patient('shared', grant)).records.filter((one) => one.state === 'added' && one.read && one.title);
    return { titles: (await story.until(added, (all) => all.length === 2)).map((one) => one.title) };
  });
}
