// The messages of docs/connect/hl7v2.md, to the MLLP listener of a hospital. An answer is MSA-1 and the beginning of MSA-3.
import { connect } from 'node:net';
import { exchangeOn, framed, message, order, oru, pid, result } from '../../e2e/feeds/hl7v2.mjs';
import { just, since020, since030, waits } from './table.mjs';

/**
 * @param {import('../requests_test.mjs').World} world
 * @returns {import('./table.mjs').Row[]}
 */
export function hl7Rows({ mllpPort, siv, chartOf }) {
  /** @returns {import('./table.mjs').Row} */
  const row = (releases, title, text, answer) => [
    releases,
    title,
    async () => (await exchangeOn(connect({ host: '127.0.0.1', port: mllpPort }), framed(text))).join(),
    answer,
  ];
  const member = pid(siv.number, 'Dahl^Siv', '19750101');
  const other = pid(8008, 'Berg^Ola', '19700101');
  const stranger = pid(9009, 'Moe^Per', '19400101');
  const salts = [member, order('Electrolytes')];
  const first = oru([...salts, result('Potassium', '7.0', 'P'), result('Sodium', 140), result('Chloride', 80)]);
  const urea = [order('Urea'), result('Urea', 9)];
  const ferritin = [order('Ferritin'), result('Ferritin', 80)];
  const document = (event, numbers, ...body) => message(`MDM^${event}`, [member, `TXA|1|^Letter||||||||||${numbers}`, ...body]);
  const prescribe = (type, control, number, ...rest) => message(type, [member, `ORC|${control}|${number}`, ...rest]);
  const given = (name) => `RXA|0|1|20250611|20250611|^${name}|1|mL`;
  return [
    row(since020, 'ORU', first, 'AA stored'),
    row(since020, 'a repeat', first, 'AA already_stored'),
    row(since020, 'a corrected result', oru([...salts, result('Potassium', '4.10', 'C')]), 'AA stored'),
    row(
      since020,
      'a wrong result, in enhanced mode',
      oru([...salts, result('Chloride', 80, 'W')], { mode: 'P|2.5.1|||AL|NE' }),
      'CA stored',
    ),
    row(since020, 'OUL', message('OUL^R22', [member, order('Calcium'), result('Calcium', 2), 'NTE|1||Fasting']), 'AA stored'),
    row(since020, 'a result for the wrong patient', oru([member, ...ferritin]), 'AA stored'),
    row(since020, 'the same for the right patient', oru([other, ...ferritin]), 'AA stored moved'),

    row(since020, 'a transfer', message('ADT^A02', [member, 'PV1|1|I|Ward 2']), 'AA nothing_clinical'),
    row(since020, 'AL1 and DG1', message('ADT^A08', [member, 'AL1|1|DA|^Vancomycin|SV|Anaphylaxis', 'DG1|1||^Pneumonia']), 'AA stored'),
    row(since020, 'IAM', message('ADT^A60', [member, 'IAM|1|DA|^Codeine|||A']), 'AA stored'),
    row(since020, 'IAM-6 D', message('ADT^A60', [member, 'IAM|1|DA|^Codeine|||D']), 'AA stored'),
    row(since020, 'PPR', message('PPR^PC1', [member, 'PRB|AD|20250611|^Diabetes|P1']), 'AA stored'),

    row(since020, 'OMP', prescribe('OMP^O09', 'NW', 'R1', 'RXO|^Ramipril|5||mg'), 'AA stored'),
    row(since020, 'RDE', prescribe('RDE^O11', 'NW', 'R2', 'RXE||^Warfarin|5||mg'), 'AA stored'),
    row(since020, 'ORC-1 DC', prescribe('RDE^O11', 'DC', 'R2', 'RXE||^Warfarin|5||mg'), 'AA stored'),
    row(since020, 'RDS', prescribe('RDS^O13', 'RE', 'R1', 'RXD|1|^Ramipril|20250611|30'), 'AA stored'),
    row(since020, 'RAS', prescribe('RAS^O17', 'RE', 'R3', given('Heparin')), 'AA stored'),
    row(since020, 'VXU', prescribe('VXU^V04', 'RE', 'R4', given('Tetanus vaccine')), 'AA stored'),
    row(since030, 'ORM', prescribe('ORM^O01', 'NW', 'R5', 'RXO|^Ramipril|5||mg'), 'AA stored'),

    row(since020, 'a document', document('T02', 'A', 'OBX|1|TX|||Left knee'), 'AA stored'),
    row(since020, 'its replacement', document('T10', 'B|A', 'OBX|1|TX|||Right knee'), 'AA stored'),
    row(since020, 'an addendum with a PDF', document('T06', 'C|B', `OBX|1|ED|||^AP^PDF^Base64^${btoa('%PDF-1.4')}`), 'AA stored'),
    row(since020, 'its withdrawal', document('T11', 'C'), 'AA stored'),
    row(since020, 'a reused number', document('T02', 'B', 'OBX|1|TX|||Eye').replace(member, stranger), 'AA not_member number_reused'),

    row(since020, 'somebody who has not joined', oru([stranger, ...urea]), 'AA not_member'),
    row(since030, "a member's name with another number", oru([pid(5555, 'Dahl^Siv', '19750101'), ...urea]), 'AA unresolved'),
    row(since020, 'an undeclared authority', oru([member.replace('H2', 'ELSEWHERE'), ...urea]), 'AE patient_unclear'),
    row(since020, 'another birth date', oru([pid(siv.number, 'Dahl^Siv', '19990101'), ...urea]), 'AE patient_other'),
    row(since020, 'a broken segment', oru([member, 'broken']), 'AE invalid'),
    row(since020, 'a training message', oru([member, ...urea], { mode: 'T|2.5.1' }), 'AR not_production'),
    row(since020, 'another type', message('DFT^P03', [member]), 'AR unsupported_type'),

    row(since020, 'a changed number', message('ADT^A47', [pid(6100, 'Dahl^Siv', '19750101'), `MRG|${siv.number}^^^H2^MR`]), 'AA merged'),
    row(
      since020,
      'a merge of known numbers',
      message('ADT^A40', [pid(6100, 'Dahl^Siv', '19750101'), `MRG|${siv.number}^^^H2^MR`]),
      'AA merged',
    ),
    row(since020, 'the new number', message('ADT^A08', [pid(6100, 'Dahl^Siv', '19750101'), 'AL1|1||Latex']), 'AA stored'),
    row(since020, 'a merge of two members', message('ADT^A40', [member, 'MRG|8008^^^H2^MR']), 'AE patient_other'),
    row(since020, 'a moved account', message('ADT^A44', [stranger, 'MRG|8008^^^H2^MR']), 'AE move_not_followed'),
    // Release 0.4.0 answers "AA merged". CHANGELOG.md announces this break, and no release has documented the new answer yet.
    row([], 'a merge into an unknown number', message('ADT^A40', [pid(6200, 'Dahl^Siv', '19750101'), 'MRG|6100^^^H2^MR']), 'AA send_again'),

    [
      since020,
      "the patient's chart has all of it",
      () => chartOf(siv),
      {
        allergies: just('Vancomycin', 'Latex'),
        medicines: (names) => names.includes('Ramipril') && !names.includes('Warfarin'),
        problems: just('Pneumonia', 'Diabetes'),
        results: just('Potassium: 4.10 mmol/L', 'Sodium: 140 mmol/L', 'Calcium: 2 mmol/L'),
      },
      waits,
    ],
  ];
}
