/** Keys that no release knows, with values that a database's JSON type or a careless escape would change. */
export const UNKNOWN_KEYS: object = {
  later: { list: [1.5, -1, 2 ** 53 - 1, null, false, {}], ключ: '' },
  'a\0"\\\'%?$1': '\0\n\u2028 "\\u0000\' 😀 \ud800',
};

/** Returns an object whose JSON has exactly this many bytes, most of them in characters of two bytes. */
export function jsonOfSize(bytes: number): object {
  const free = bytes - '{"fill":""}'.length;
  return { fill: 'é'.repeat(Math.floor(free / 2)) + 'x'.repeat(free % 2) };
}
