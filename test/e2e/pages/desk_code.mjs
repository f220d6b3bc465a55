// Adds a hospital in the patient's app. The page Account, Hospitals has to be open.

export async function pasteDeskCode(person, code) {
  await person.unfold('Paste it instead');
  await person.fill('Code or link', code);
  await person.press('Continue');
}

/** The hospital's front desk makes a code, and the patient uses it. */
export async function addByDeskCode(net, person, hospital) {
  await pasteDeskCode(person, (await net.of(hospital, 'hospital', 'invite', '--role', 'patient')).invitation);
  await person.confirm('Use the code');
  await person.confirm('Done');
  await person.page.getByRole('dialog').waitFor({ state: 'detached' });
}
