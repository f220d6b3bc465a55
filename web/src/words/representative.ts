// What patients, doctors and clerks read about a person who acts for a patient.
import { wordsOf } from "./table.ts";

export const { say, tell, table } = wordsOf({
  parent: ["parent", "家长"],
  guardian: ["guardian", "监护人"],
  carer: ["carer", "照护人"],
  spouse: ["spouse or partner", "配偶或伴侣"],
  relative: ["relative", "亲属"],
  other: ["representative", "代理人"],
  given_by: ["Given by {name}, {relationship}", "由{relationship} {name} 代为授权"],
  managed_by: ["Managed by {name}, {relationship}.", "由{relationship} {name} 代管。"],
  managed_until: ["Managed by {name}, {relationship}, until {day}.", "由{relationship} {name} 代管，{day}起终止。"],
  was_managed: ["Access for {name}, {relationship}, ended on {day}.", "{relationship} {name} 的代管已于 {day}终止。"],
});
