// Seeded choices. Each is a hash of its place in the run, so one step that goes differently does not change the draws of all later steps.
import { createHash } from 'node:crypto';

export class Random {
  private count = 0;

  constructor(private readonly place: string) {}

  /** A number from 0 up to, but not including, 1. */
  next() {
    return (
      createHash('sha256')
        .update(`${this.place}/${this.count++}`)
        .digest()
        .readUIntBE(0, 6) /
      2 ** 48
    );
  }

  pick<T>(items: readonly T[]): T {
    return this.pickBy(items, () => 1);
  }

  /** Picks an item with a chance that is proportional to its weight. */
  pickBy<T>(items: readonly T[], weightOf: (item: T) => number): T {
    let left = this.next() * items.reduce((sum, item) => sum + weightOf(item), 0);
    for (const item of items) {
      left -= weightOf(item);
      if (left < 0) return item;
    }
    throw new Error('there is nothing to pick from');
  }
}
