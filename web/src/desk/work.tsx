// A titled list of work.
import type { ComponentChildren } from "preact";
import type { Live } from "../live.ts";
import { Loading, Troubles } from "../parts/index.ts";
import { Badge } from "./table.tsx";

// A list that could not be loaded says so, and never looks empty.
export function Work({ title, count, from, children }: { title: string; count: number; from?: Live<object>; children: ComponentChildren }) {
  return (
    <section>
      <h2>
        {title} {count > 0 && <Badge>{count}</Badge>}
      </h2>
      {from && <Troubles of={from} />}
      {!from || from.report ? children : !from.error && <Loading />}
    </section>
  );
}
