import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { isRedrawDue } = await load("doctor/redraw.ts");

test("a long chart is drawn again when it has doubled, or after ten seconds", () => {
  const isDue = (loaded, time) => isRedrawDue({ loaded: 8000, time: 0 }, { loaded, time });
  assert.deepEqual([isDue(10_000, 3000), isDue(16_000, 3000), isDue(10_000, 10_000)], [false, true, true]);
});
