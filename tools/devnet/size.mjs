// The size of a test. It is small by default, and full if the environment has CADUCEUS_SIZE=full.

/**
 * Chooses between two values of a count, a list or an option. The small one must still lead to every kind of check, and cross the
 * thresholds that the test is about, such as the size of a page.
 * @template T
 * @param {T} small
 * @param {T} full
 * @returns {T}
 */
export function sized(small, full) {
  const size = process.env.CADUCEUS_SIZE || 'small';
  if (size !== 'small' && size !== 'full') throw new Error(`CADUCEUS_SIZE must be small or full, not "${size}"`);
  return size === 'full' ? full : small;
}
