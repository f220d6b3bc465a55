import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sized } from './size.mjs';

test('a test is small unless the environment asks for its full size', () => {
  delete process.env.CADUCEUS_SIZE;
  assert.equal(sized(3, 50), 3);
  for (const [size, expected] of Object.entries({ '': 3, small: 3, full: 50 })) {
    process.env.CADUCEUS_SIZE = size;
    assert.equal(sized(3, 50), expected);
  }
});

test('an unknown size is refused by name', () => {
  process.env.CADUCEUS_SIZE = 'large';
  assert.throws(() => sized(3, 50), /CADUCEUS_SIZE must be small or full/);
});
