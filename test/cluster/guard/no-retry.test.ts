import { describe, expect, test } from 'vitest';

describe('a test about a quorum', { retry: 2 }, () => {
  let attempts = 0;
  test.fails('that would pass on its second attempt', { retry: 1 }, () => expect(++attempts).toBe(2));
  test('gets only one', ({ task }) => expect([attempts, task.retry]).toEqual([1, 0]));
});
