import { type Node, type ParseError, parseTree } from 'jsonc-parser';

/**
 * JSON parsed for display. Literals keep their source text, so 64-bit IDs, 1e400, -0 and 1.10 appear as they were sent,
 * and duplicate keys are preserved. `JSON.parse` would change all of these.
 */
export type JsonNode =
  | { readonly kind: 'object'; readonly entries: readonly JsonEntry[] }
  | { readonly kind: 'array'; readonly items: readonly JsonNode[] }
  | { readonly kind: 'string' | 'number' | 'word'; readonly literal: string };

export interface JsonEntry {
  /** The source text of the key, including quotes and escapes. */
  readonly key: string;
  readonly value: JsonNode;
}

/** Bounds the recursion. JSON that is nested deeper is shown as raw text. */
const DEPTH_MAX = 100;
const ESCAPE = /\\(?:u00([2-7][\da-f])|.)/gi;

/** Returns `undefined` if the text is not valid JSON (for example, if it was truncated) or is nested too deeply. */
export function readJson(text: string): JsonNode | undefined {
  try {
    const errors: ParseError[] = [];
    const root = parseTree(text, errors, { disallowComments: true });
    return root === undefined || errors.length > 0 ? undefined : shown(root, text, 0);
  } catch (error) {
    // The parser is recursive too. For a stack overflow, Firefox throws an InternalError.
    if (error instanceof RangeError || (error as Error).name === 'InternalError') return undefined;
    throw error;
  }
}

function shown(node: Node, text: string, depth: number): JsonNode {
  if (depth > DEPTH_MAX) throw new RangeError('The JSON is nested too deeply.');
  const { type, children = [] } = node;
  if (type === 'array') return { kind: type, items: children.map((item) => shown(item, text, depth + 1)) };
  if (type !== 'object')
    return { kind: type === 'string' || type === 'number' ? type : 'word', literal: sourceOf(node, text) };
  const entries = children.map((property) => {
    const [key, value] = property.children as [Node, Node];
    return { key: sourceOf(key, text), value: shown(value, text, depth + 1) };
  });
  return { kind: type, entries };
}

function sourceOf({ offset, length }: Node, text: string): string {
  return text.slice(offset, offset + length).replace(ESCAPE, readable);
}

/**
 * The default codec marks a Date, BigInt or Buffer by escaping its last character. This undoes that escape for display.
 */
function readable(sequence: string, hex: string | undefined): string {
  const character = hex === undefined ? '' : String.fromCharCode(Number.parseInt(hex, 16));
  return /[\w+/=:]/.test(character) ? character : sequence;
}
