// Periods of whole days in the browser's time zone, which need not be the server's.
export interface Period {
  from: string; // "2026-12-01"; empty: no limit
  to: string;
}

const dayOf = (date: Date) => new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);

export function monthOf(now: Date, monthsBack = 0): Period {
  const [year, month] = [now.getFullYear(), now.getMonth() - monthsBack];
  return { from: dayOf(new Date(year, month, 1)), to: dayOf(new Date(year, month + 1, 0)) };
}

// Returns the period's first and last millisecond, as the operations take them.
export function instantsOf({ from, to }: Period): Partial<Period> {
  const midnight = (day: string, later: number) => {
    const [year = 0, month = 1, date = 1] = day.split("-").map(Number);
    return new Date(year, month - 1, date + later).getTime();
  };
  const text = (instant: number) => String(Math.max(instant, 0)).padStart(13, "0");
  return { from: from ? text(midnight(from, 0)) : undefined, to: to ? text(midnight(to, 1) - 1) : undefined };
}
