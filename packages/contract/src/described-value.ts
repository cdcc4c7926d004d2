const SHOWN_MAX = 80;

/** Describes any value briefly, for use in an error message. Never throws. */
export function describedValue(value: unknown): string {
  try {
    return described(value);
  } catch {
    return 'an unprintable value';
  }
}

function described(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(shortened(value));
  if (typeof value === 'object' && value !== null) {
    return shortened(`an object of class ${value.constructor?.name ?? 'null'}`);
  }
  // String() would print a function's source code.
  return typeof value === 'function' ? 'a function' : shortened(String(value));
}

function shortened(text: string): string {
  return text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text;
}
