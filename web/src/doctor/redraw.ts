// Says when a chart that is being loaded is drawn again.
const cheapToDraw = 1000; // records
// A withdrawal, a stop or a new allergy shows as soon as it would in a chart that is loaded.
const longestPause = 10_000; // ms

interface Moment {
  loaded: number;
  time: number;
}

// Drawing whenever the records have doubled costs, all together, as much as two drawings.
export function isRedrawDue(drawn: Moment, now: Moment): boolean {
  return now.loaded <= cheapToDraw || now.loaded >= 2 * drawn.loaded || now.time - drawn.time >= longestPause;
}
