// Marker words: invented names such as Qzbadokilu, each of which belongs to one fact or record and can be found in any output.
import { Random } from './random.ts';

/** Five syllables, so that two words of one network are practically never the same. */
export function inventedWord(place: string) {
  const random = new Random(place);
  return Array.from({ length: 5 }, () => random.pick([...'bdfgklmnprstv']) + random.pick([...'aeiou'])).join('');
}

export const marker = (place: string) => `Qz${inventedWord(place)}`;

/** Finds the marker words of a text in any letter case, also inside the Base64 of a FHIR attachment. */
export function markersIn(text: string): Set<string> {
  const attachments = [...text.matchAll(/"data\\*": ?\\*"([A-Za-z0-9+/=]+)/g)].map(([, data = '']) =>
    Buffer.from(data, 'base64').toString('latin1'),
  );
  const words = [text, ...attachments].flatMap((one) => one.match(/qz(?:[bdfgklmnprstv][aeiou]){5}/gi) ?? []);
  return new Set(words.map((word) => `Q${word.slice(1).toLowerCase()}`));
}
