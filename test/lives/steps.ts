// A step is one event of a life with its arguments. Its text, such as "12 feed who=adult at=h1 kind=allergy", can be played again.

export type Arguments = Record<string, string | number>;

export interface Step {
  /** Later steps refer to a fact, a consent or an emergency by the id of the step that made it. */
  id: number;
  event: string;
  args: Arguments;
}

export const textOf = ({ id, event, args }: Step) =>
  [id, event, ...Object.entries(args).map(([key, value]) => `${key}=${value}`)].join(' ');

/** Reads steps that are separated by semicolons or line breaks. A step without an id gets the one after that of the step before it. */
export function parseSteps(text: string): Step[] {
  let id = 0;
  const lines = text.split(/[;\n]/).filter((line) => line.trim());
  return lines.map((line) => {
    const [, given, event, rest] = /^\s*(?:(\d+) +)?([a-zA-Z]+)((?: +\w+=[\w-]+)*)\s*$/.exec(line) ?? [];
    if (event === undefined || rest === undefined)
      throw new Error(`"${line.trim()}" is no step. A step looks like "3 feed who=adult at=h1".`);
    if (given !== undefined && Number(given) <= id)
      throw new Error(`The ids of the steps have to rise, and that of "${line.trim()}" does not.`);
    id = given === undefined ? id + 1 : Number(given);
    const pairs = [...rest.matchAll(/(\w+)=([\w-]+)/g)].map(([, key, value = '']) => [key, /^\d+$/.test(value) ? Number(value) : value]);
    return { id, event, args: Object.fromEntries(pairs) };
  });
}
