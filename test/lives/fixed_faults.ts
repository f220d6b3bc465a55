// Promises that the program once broke, each with the steps that showed it. All checks have to hold for them (--regressions).

export const fixedFaults: Record<string, string> = {
  // What the patient hides
  'The stop of a hidden medicine stays out of emergencies.':
    'join; write by=staff-h1 kind=medicine label=none; hide; firstCard app=closes; stop by=staff-h1; emergency by=staff-h4',
  'A later order of a hidden medicine, and a letter that names it, stay out of emergencies and excerpts.': `join;
    feed via=put kind=medicine label=none; hide; firstCard app=closes; mention as=entry; mention as=letter; emergency by=staff-h4;
    down at=h1; emergency by=staff-h3; up at=h1`,
  "The app hides another hospital's repeat from emergencies, and shows it again with its cause.": `join; addHospital at=h2 how=desk;
    feed at=h1 via=put kind=problem label=none; hide others=untold; firstCard; mention at=h2; emergency by=staff-h4; hide`,
  'A told hospital keeps a repeat out of emergencies while the app is closed.': `join; addHospital at=h2 how=desk;
    feed at=h1 via=put kind=medicine label=none; firstCard; hide others=told app=closes; mention at=h2; emergency by=staff-h4`,
  'A hidden repeat stays hidden while its cause waits under earlier keys.': `join; addHospital at=h2 how=desk; feed at=h2 via=put kind=medicine label=none; mention at=h1; hide; restoreAccess; firstCard;
      emergency by=staff-h4`,
  'A told hospital is still told after new keys.': `join; addHospital at=h2 how=desk; feed at=h1 via=put kind=medicine label=none; hide others=told; signOutOthers from=phone;
      firstCard app=closes; mention at=h2; emergency by=staff-h4`,
  'The app proposes no record that repeats something sensitive.': `join; feed via=put kind=medicine label=sensitive; mention as=entry;
    mention as=letter; feed via=put kind=allergy label=none; consent to=staff-h2 follows=no topics=all; readOverFhir; printSummary; link`,
  'By default, a hospital that could repeat a secret shares no new records.': `join; addHospital at=h2 how=desk;
    feed at=h1 via=put kind=allergy label=none; feed at=h2 via=put kind=medicine label=sensitive;
    consent to=staff-h3 follows=yes others=unshared; mention at=h1; feed at=h1 via=put kind=problem label=none`,
  'A told hospital holds a repeat back, and shares its other new records.': `join; addHospital at=h2 how=desk;
    feed at=h2 via=put kind=medicine label=sensitive; consent to=staff-h3 follows=yes others=told app=closes; mention at=h1 as=entry;
    mention at=h1 as=letter; feed at=h1 via=put kind=problem label=none`,
  'A secret that comes after the consent is kept before and after the answer about other hospitals.': `join; addHospital at=h2 how=desk;
    careTeam to=h1; feed at=h2 via=put kind=problem label=sensitive; mention at=h1; answerAboutHospitals others=told; mention at=h1;
    feed at=h1 via=put kind=medicine label=none`,
  'A link has the text of a note that was ticked for it.': 'join; write by=staff-h1 kind=note label=none; link add=2',
  'A summary does not have the stop of a medicine that it withholds.':
    'join; feed via=hl7 kind=medicine; feed via=put kind=allergy label=none; hide fact=2; feedStop; printSummary',
  'A consent for existing records learns of a stop at another hospital, while the app is closed.': `join; addHospital at=h2 how=desk;
    feed at=h1 via=put kind=medicine label=none; consent to=staff-h3 follows=no; consent to=staff-h2 follows=no app=closes; stop by=staff-h2`,
  'A stop at a hospital whose records are all withheld marks its entry once the app has run.': `join; addHospital at=h2 how=desk;
    feed at=h1 via=put kind=medicine label=none; feed at=h2 via=put kind=allergy label=sensitive; consent to=staff-h3 follows=no;
    consent to=staff-h2 follows=no app=closes; stop by=staff-h2 fact=3; openApp; feed at=h1 via=put kind=result label=none`,
  "A doctor's unsent record waits encrypted.": 'join; down at=h1; write by=staff-h1 kind=medicine label=sensitive; up at=h1',

  // Corrections and withdrawals
  'A file cannot replace a typed allergy.': 'join; write by=staff-h1 kind=allergy label=none; correct with=file',
  'A typed correction reaches a consent and an emergency, and a stop still ends it.': `join; write by=staff-h1 kind=medicine label=none;
    consent to=staff-h2 follows=yes; firstCard app=closes; correct with=form; emergency by=staff-h4; stop by=staff-h1`,
  'A corrected note keeps its title, its label and its hold.': `join; write by=staff-h1 kind=note label=sensitive;
    write by=staff-h1 kind=note label=held; consent to=staff-h2 follows=yes; correct fact=2 with=form; correct fact=3 with=form; release`,
  'Other doctors see why a record was withdrawn.':
    'join; write by=staff-h1 kind=allergy label=none; consent to=staff-h2 follows=yes; withdraw',

  // Writing in an emergency
  'A doctor with an open emergency can write, and the next emergency has it.':
    'join; feed via=put kind=medicine label=none; firstCard app=closes; emergency by=staff-h4; writeInEmergency; stopInEmergency; emergency by=staff-h3; openApp',
  "A finding waits while the patient's only hospital is down, and is stored when that is back.":
    'join; firstCard app=closes; emergency by=staff-h4; down at=h1; writeInEmergency; up at=h1; emergency by=staff-h3',
  "Another of the patient's hospitals stores the stop of a medicine whose own hospital is down.": `join; addHospital at=h2 how=desk;
    feed at=h1 via=put kind=medicine label=none; firstCard app=closes; down at=h1; emergency by=staff-h4; stopInEmergency; up at=h1; openApp`,

  // Outages, and the index
  'While a hospital is down, an emergency has its allergies, medicines and directives as they are now.': `join;
    feed via=put kind=medicine label=none; firstCard app=closes; feedStop; feed via=put kind=allergy label=none;
    feed via=put kind=directive label=none; down at=h1; emergency by=staff-h4; up at=h1; openApp`,
  'An open emergency reads a hospital that the patient adds after the unlock.':
    'join; firstCard; emergency by=staff-h4; addHospital at=h2 how=desk; feed at=h2 via=put kind=allergy label=none',
  'The emergency index does not name a record that the patient has hidden.':
    'join; feed via=put kind=problem label=none; firstCard; hide app=closes; emergency by=staff-h4',
  'The emergency index does not name a record that is erased.':
    'join; feed via=put kind=allergy label=none; firstCard app=closes; erase by=force; emergency by=staff-h4',
  'An excerpt has nothing that is hidden, erased or waits for erasure.': `join; feed via=put kind=allergy label=none;
    feed via=put kind=medicine label=none; feed via=put kind=allergy label=none; firstCard; hide fact=2; erase record=3 by=clerk;
    erase record=4 by=force; down at=h1; emergency by=staff-h4; up at=h1`,
  "A colleague's chart names a hospital that the patient has added after the hand-over.": `join at=h3; firstCard; emergency by=staff-h2;
    handOver; addHospital at=h1 how=desk; feed at=h1 via=put kind=medicine label=none`,
  'The history keeps the read of an excerpt when a front desk restores access.':
    'join; feed via=put kind=allergy label=none; firstCard; down at=h1; emergency by=staff-h4; up at=h1; restoreAccess',

  'A parent gets restored access at a hospital that was added in the app.':
    'join who=adult; join who=child; addHospital who=child at=h3 how=app; restoreAccess who=child; visitDesk who=child at=h3',

  // One file for each person
  "The officer's search has the reads from before new keys.":
    'join; feed via=put kind=allergy label=none; consent to=staff-h2 follows=yes; signOutOthers from=phone',
  'The audit log keeps its titles when a front desk restores access.':
    'join; feed via=put kind=allergy label=none; consent to=staff-h2 follows=yes; restoreAccess',
  "The officer's search has the reads from before a new printed card.":
    'join who=elder; feed who=elder via=put kind=allergy label=none; emergency who=elder by=staff-h4; newPrintedCard who=elder',
  'The export for a parent omits a confidential read from before new keys.': `join who=child;
    write who=child by=staff-h1 kind=note label=sensitive; firstCard who=child; emergency who=child by=staff-h4; restoreAccess who=child`,

  // Representatives
  'A parent whose representation has ended does not come back through a second hospital.': `join who=child;
    addHospital who=child at=h2 how=desk app=closes; endRepresentation who=child; comeOfAge who=child; visitDesk who=child`,
  'A hospital that has not admitted an adult cannot lock them out of the others.': 'join; addHospital at=h2 how=desk; mistakeCarer at=h2',
  'A consent resumes for doctor and patient when a mistaken end of a representation is withdrawn.':
    'join; consent to=staff-h2 follows=yes; mistakeCarer; withdrawCarer',

  // A doctor's standing, and cancelled invitations
  'A doctor whose licence has run out releases no held result.':
    'join; days count=12; feed via=put kind=result label=held; release by=locum-h1; tryAsStaff by=locum-h1',
  "A dismissal outlasts the doctor's licence, at the hospital and in the app.": `join; feed via=put kind=allergy label=none;
    consent to=locum-h1 follows=yes days=80; dismiss doctor=locum-h1; days count=12; feed via=put kind=result label=held;
    release by=locum-h1; tryAsStaff by=locum-h1`,
  'A cancelled invitation leaves no doctor or patient behind.': 'join; cancelInvitation',

  // Orders at the front desk
  "An operator's erasure can be undone.": 'join; feed via=put kind=allergy label=none; erase by=operator; undoErasure',
  'An erasure that waits for approval outlasts a corrected name.': 'join; feed via=put kind=allergy label=none; erase by=clerk; rename',
  'An erasure that waits for approval outlasts new keys.':
    'join; feed via=put kind=allergy label=none; erase by=clerk; restoreAccess; approveErasure',
  'A registered patient is not invited as a new one without a confirmation.': 'join; inviteTwice',

  // What a wallet keeps
  "The card's details outlast signing out other devices.": 'join; firstCard; cardDetails; signOutOthers from=phone',
  "The card's details outlast new keys from a front desk.": 'join; firstCard; cardDetails; restoreAccess',

  // Erased records
  'A medicine whose stop was erased does not look plainly current.':
    'join; write by=staff-h1 kind=medicine label=none; stop by=staff-h1; consent to=staff-h2 follows=yes; erase record=3 by=force',
  'A medicine whose stop waits for its erasure does not look plainly current.':
    'join; write by=staff-h1 kind=medicine label=none; stop by=staff-h1; consent to=staff-h2 follows=yes; erase record=3 by=operator',
  'A record that waits for erasure does not keep the app with new keys from proposing the others.': `join;
    feed via=put kind=allergy label=none; feed via=put kind=medicine label=none; erase record=2 by=clerk; approveErasure; restoreAccess;
    consent to=staff-h2 follows=yes`,
  'The read of a withdrawn document stays in the history when a front desk restores access.':
    'join; upload; firstCard; emergency by=staff-h4; withdrawUpload; restoreAccess',

  // Quotas and reports
  'A report without words is refused, and the emergency can still be reported.':
    'join; firstCard; emergency by=staff-h4; report words=blank; report words=text',
  'Failed fingers do not lock out the right card.': `join; firstCard; enrolScan; wrongScan by=locum-h1 times=11;
    emergency by=staff-h1 with=card; emergency by=locum-h1 with=card`,
  'A reported doctor and their colleague read and write nothing more, and only the colleague can unlock again.': `join at=h3; firstCard;
    emergency by=staff-h1; handOver; report words=text; feed via=put kind=problem label=sensitive; writeAfterEmergency by=staff-h1;
    emergency by=staff-h1; emergency by=locum-h1`,
  'An unlock after a lifted bar has a notice of its own, and can be reported.': `join; firstCard; emergency by=staff-h4; report words=text;
    newCard old=used; emergency by=staff-h4; liftBar; 8 emergency by=staff-h4; report emergency=8 words=text; emergency by=staff-h4`,
  'The answer to a report reaches a patient whose access the front desk has restored.':
    'join; firstCard; emergency by=staff-h1; report words=text; restoreAccess; answerReport',
  'The answer reaches new keys from a hospital that has no file of the patient.':
    'join; firstCard; emergency by=staff-h4; report words=text; restoreAccess; answerReport',
  'A second answer to a report is refused.': 'join; firstCard; emergency by=staff-h4; report words=text; answerReport; answerReport',
  'A bar outlasts new keys, and ends after 30 days.': `join; firstCard; emergency by=staff-h4; report words=text; signOutOthers from=phone;
    firstCard; days count=28; emergency by=staff-h4; days count=2; emergency by=staff-h4`,
  "A front desk's code does not return the records to keys that a thief has replaced.": `join; firstCard; feed; thiefReplacesKeys;
    feed`,

  'The answer to an error report survives new keys, although its record is being erased.': `join; feed via=post kind=allergy; reportError;
    erase by=clerk; answerError; restoreAccess`,

  // The hospitals' systems
  "A prescription that is sent again for the right patient leaves the wrong patient's chart.": 'join; feed via=hl7 kind=medicine; refile',
  'An imported order gets the medicine of its own bundle.': 'join; import kind=medicine; import kind=medicine',
  'A withdrawal or a stop that is posted under a short id ends its entry, and one under another id is refused.': `join;
    feed via=post kind=allergy; feedStrayWithdrawal; feedWithdrawal; feed via=post kind=problem; feedStop`,

  // Missing care
  'A hospital is not up to date while the patient has no number there, nor until it has sent again what it dropped.': `join;
    addHospital at=h2 how=app; feedWithoutNumber at=h2; register at=h2; sendAgain how=import`,
  'A hospital is not up to date until it has imported what it did in an emergency before the patient added it.': `join; firstCard;
    emergency by=staff-h4; feedWithoutNumber at=h4; addHospital at=h4 how=desk; sendAgain how=import`,
  'A hospital is not up to date until it has sent again what it did under a temporary number.':
    'join; firstCard; feedUnidentified; merge keeps=own; emergency by=staff-h4; sendAgain how=live',
  'A hospital is not up to date after a merge that keeps the temporary number.':
    'join; firstCard; feedUnidentified; merge keeps=temporary; emergency by=staff-h4; sendAgain how=import',
};
