// The console's table. On a narrow screen each row becomes a card of labelled values.
import type { ComponentChildren } from "preact";
import { Button } from "../parts/index.ts";
import { useKept } from "../route.ts";
import { say } from "../words/common.ts";

export type Column<Row> = readonly [heading: string, cell: (row: Row) => ComponentChildren, kind?: "short" | "action"];

interface TableInput<Row> {
  name: string;
  of: readonly Row[];
  keyOf: (row: Row) => string | number;
  columns: readonly (Column<Row> | false)[];
  empty: string; // is shown if there is no row
  step?: number; // how many rows are drawn at first
}

export function Table<Row>({ name, of, keyOf, columns, empty, step = 25 }: TableInput<Row>) {
  const [most, setMost] = useKept(`rows of ${name}`, step);
  const shown = columns.filter((column) => column !== false);
  if (of.length === 0) return <p class="no-rows">{empty}</p>;
  return (
    <>
      <table class="admin" aria-label={name}>
        <thead>
          <tr>
            {shown.map(([heading, , kind]) => (
              <th scope="col" class={kind}>
                <span>{heading}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {of.slice(0, most).map((row) => (
            <tr key={keyOf(row)}>
              {shown.map(([heading, cell, kind]) => (
                <td class={kind} data-label={heading}>
                  <div>{cell(row)}</div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {of.length > most && <Button onPress={() => setMost(most + 100)}>{say("show_more", { n: of.length - most })}</Button>}
    </>
  );
}

export function Badge({ tone, children }: { tone?: "good" | "warning" | "bad"; children: ComponentChildren }) {
  return <span class={`state ${tone ?? ""}`}>{children}</span>;
}
