export interface Titled {
  date: string; // "2026-11-30"; empty where nobody wrote it
  title: string;
}

// Takes "2026-11-30 Discharge letter" apart.
export function titled(text: string): Titled {
  const [, date = "", title = ""] = /^(\d{4}-\d\d-\d\d)?\s*(.*)$/s.exec(text) ?? [];
  // An import makes this title up when it finds no visit.
  return { date, title: /^\d+ resources without an encounter$/.test(title) ? "" : title };
}
