/** One word of a filter: `key:value`, `key=value`, or a value alone. */
export interface Term {
  /** As it was typed. */
  readonly source: string;
  readonly key?: string;
  /** Without quotes. Empty in `state: dead`, where the next term holds the value. */
  readonly value: string;
  readonly isQuoted: boolean;
}

const KEY = /([-!]?[a-z]+(?:\.[^\s:="]+)?)(?::(?!\/\/)|\s*==?)/iy;
/** Double quotes may be left open while typing. Other quotes must end the word, so that an apostrophe is not one. */
const QUOTED = /"((?:\\.|[^"\\])*)"?(?!\S)|[“”„«](.*?)[“”»"](?!\S)|['‘’‚](.*?)['‘’](?!\S)/sy;
const BARE = /\S*/y;
const SPACE = /\s*/y;

export function termsOf(text: string): readonly Term[] {
  const terms: Term[] = [];
  let at = 0;
  const take = (pattern: RegExp) => {
    pattern.lastIndex = at;
    const match = pattern.exec(text);
    if (match !== null) at = pattern.lastIndex;
    return match;
  };
  for (take(SPACE); at < text.length; take(SPACE)) {
    const start = at;
    const key = take(KEY)?.[1];
    const quoted = take(QUOTED);
    const value = quoted?.[1]?.replaceAll(/\\(.)/gs, '$1') ?? quoted?.[2] ?? quoted?.[3] ?? take(BARE)?.[0] ?? '';
    terms.push({ source: text.slice(start, at), ...(key === undefined ? {} : { key }), value, isQuoted: !!quoted });
  }
  return terms;
}

/** `key:value`, quoted where needed, so that it is parsed back to the same value. */
export function filterToken(key: string, value: string): string {
  const isPlain = /^(?![/'‘’‚“”„«])[^\s"\\]+$/.test(value);
  return `${key}:${isPlain ? value : `"${value.replaceAll(/["\\]/g, '\\$&')}"`}`;
}
