import type { JobFilter, PayloadValue } from '@holdfast/contract';
import { cutText, TextSearch } from '@holdfast/contract/internal';
import { readOr } from '../../errors/error-cause.js';
import { flatScalars } from './flat-scalars.js';
import { REDACTED } from './redact-json.js';

const VALUES_MAX = 12;
const TEXT_BYTES_MAX = 80;
/** How much of a long value is kept before the match. */
const LEAD_LENGTH = 16;
/** A string with the colon that makes it a key, a bracket, a comma or another literal. */
const TOKEN = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}[\],]|[^\s{}[\],]+/g;

/** The first values of a redacted payload, preceded by the one that the filter matches, wherever it is. */
export function payloadValues(
  payload: string,
  { text: wanted = '', payload: field }: JobFilter,
  isRich = false,
): PayloadValue[] {
  const search = wanted === '' ? undefined : new TextSearch(wanted);
  const mayMatch = field !== undefined || search?.inPayload(payload);
  const values: PayloadValue[] = [];
  let match: PayloadValue | undefined;
  // A `richCodec` payload can refer to one long text thousands of times.
  const searched = new Set<string>();
  const hasWanted = (text: string) => !searched.has(text) && search?.inText(text.replaceAll(REDACTED, '\0'));
  for (const [path, text] of (isRich && flatScalars(payload)) || scalarsOf(payload)) {
    if (!match && (search ? hasWanted(text) : path === field?.path))
      match = { path: shortened(path), text: shortened(fromMatch(text, wanted)), isMatch: true };
    else if (values.length < VALUES_MAX) values.push({ path: shortened(path), text: shortened(text) });
    else if (match || !mayMatch) break;
    searched.add(text);
  }
  return match ? [match, ...values] : values;
}

/** Reads the source text, because parsing would round a 64-bit id. Text that is not JSON is one value. */
function* scalarsOf(payload: string): Generator<[path: string, text: string]> {
  if (readOr(undefined, () => JSON.parse(payload)) === undefined) return yield ['', payload];
  const outer: { prefix: string; key: string | number }[] = [];
  for (const [token, string, colon] of payload.matchAll(TOKEN)) {
    const parent = outer.at(-1) ?? { prefix: '', key: '' };
    const path = parent.prefix + parent.key;
    const text: string = string === undefined ? token : JSON.parse(string);
    if (token === '{' || token === '[') outer.push({ prefix: path && `${path}.`, key: 0 });
    else if (token === '}' || token === ']') outer.pop();
    else if (colon !== undefined) parent.key = text;
    else if (token !== ',') yield [path, text];
    else if (typeof parent.key === 'number') parent.key++;
  }
}

function fromMatch(text: string, wanted: string): string {
  const whole = text.normalize();
  const start = whole.toLowerCase().indexOf(wanted.normalize().toLowerCase()) - LEAD_LENGTH;
  return start <= 0 ? whole : `…${whole.slice(start).replace(/^[\udc00-\udfff]/, '')}`;
}

function shortened(text: string): string {
  const start = cutText(text, TEXT_BYTES_MAX);
  return start.replace(/[\r\n]\s*/g, ' ') + (start.length < text.length ? '…' : '');
}
