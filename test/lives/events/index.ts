// All events of a life, by topic, and the operations that write but are no event.
import { consentEvents } from './consents.ts';
import { emergencyEvents } from './emergencies.ts';
import { entryEvents } from './entries.ts';
import type { Events } from './event.ts';
import { feedEvents } from './feeds.ts';
import { findingEvents } from './findings.ts';
import { identityEvents } from './identity.ts';
import { staffEvents } from './staff.ts';

export const topics: Record<string, Events> = {
  feeds: feedEvents,
  entries: entryEvents,
  consents: consentEvents,
  emergencies: { ...emergencyEvents, ...findingEvents },
  identity: identityEvents,
  staff: staffEvents,
};

export const events: Events = Object.assign({}, ...Object.values(topics));

const ofHospital = (names: string) => names.split(' ').map((name) => `hospital ${name}`);

/** The reason for which each of these operations is left out. */
export const leftOut: Record<string, string[]> = {
  'They change the consortium, which all lives of a batch share.': ofHospital('apply admit expel rotate rules take-over close'),
  'They are settings of a hospital, and concern no patient.': ofHospital(
    'identifiers profile name-doctor publish-privacy-notice watch-feed',
  ),
  'They only change a label or a list of reminders.': ['patient name', 'hospital dismiss-merge'],
  'They are the manual forms of the invitations that the lives use.': ofHospital('hire readmit'),
  'It enrols a finger by the same change of the keyslot as a scan.': ['patient emergency-finger'],
  'It needs a mail or push service, and its messages have no medical content.': ['patient notify'],
  'A restored doctor may not sign for twenty minutes.': ['doctor backup'],
};
