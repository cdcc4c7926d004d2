const PLACEHOLDERS = /(?:<(?:address|date|hex|id|ip|number|path|text|url|uuid)>)+/g;

/** For a sentence that quotes an error's pattern, where `part<number>` would read like an unfilled template. */
export function withoutPlaceholders(text: string): string {
  return text.replace(PLACEHOLDERS, '…');
}
