// What opens a patient's records in an emergency, by the names that operations use.
import { wordsOf } from "./table.ts";

export const { say: lockName, table } = wordsOf({
  card: ["emergency card", "急救卡"],
  scan: ["scan file", "扫描文件"],
  finger: ["finger", "手指"],
  "right-thumb": ["right thumb", "右手拇指"],
  "right-index": ["right index finger", "右手食指"],
  "right-middle": ["right middle finger", "右手中指"],
  "right-ring": ["right ring finger", "右手无名指"],
  "right-little": ["right little finger", "右手小指"],
  "left-thumb": ["left thumb", "左手拇指"],
  "left-index": ["left index finger", "左手食指"],
  "left-middle": ["left middle finger", "左手中指"],
  "left-ring": ["left ring finger", "左手无名指"],
  "left-little": ["left little finger", "左手小指"],
});

export type Lock = Parameters<typeof lockName>[0];

export const isFinger = (lock: Lock) => lock !== "card" && lock !== "scan";
export const lockOptions = (locks: readonly Lock[]) => locks.map((value) => ({ value, label: lockName(value) }));
export const allFingers = (["right", "left"] as const).flatMap((hand) =>
  (["thumb", "index", "middle", "ring", "little"] as const).map((finger) => `${hand}-${finger}` as const),
);
