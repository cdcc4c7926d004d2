import { parseArgs } from 'node:util';

/** A command-line option. The type of `default` is the option's type; a number must be positive. */
interface Option {
  readonly default: string | number | boolean;
  readonly help: string;
}

export type Options = Readonly<Record<string, Option>>;

type Widened<Value> = Value extends boolean ? boolean : Value;
export type OptionValues<Declared extends Options> = {
  readonly [Name in keyof Declared]: Widened<Declared[Name]['default']>;
};

/** A mistake on the command line. The runner prints its message without a stack trace. */
export class UsageError extends Error {}

/** @throws UsageError for an unknown option or an invalid value */
export function parseOptions<Declared extends Options>(
  declared: Declared,
  args: readonly string[],
): OptionValues<Declared> {
  const given = parseText(declared, args);
  const values = Object.entries(declared).map(([name, option]) => {
    const value = given[name] ?? option.default;
    return [name, typeof option.default === 'number' ? positiveNumber(name, String(value)) : value];
  });
  return Object.fromEntries(values);
}

function parseText(declared: Options, args: readonly string[]): Record<string, unknown> {
  const types = Object.entries(declared).map(([name, option]) => [
    name,
    { type: typeof option.default === 'boolean' ? 'boolean' : 'string' },
  ]);
  try {
    return parseArgs({ args: [...args], options: Object.fromEntries(types) }).values;
  } catch (error) {
    throw new UsageError(`${(error as Error).message}. See --help.`, { cause: error });
  }
}

export function positiveNumber(name: string, text: string): number {
  const value = Number(text);
  if (value > 0 && Number.isFinite(value)) return value;
  throw new UsageError(`--${name} must be a positive number, but got "${text}".`);
}

export function optionsHelp(declared: Options): string[] {
  return Object.entries(declared).map(([name, option]) => {
    const value = { boolean: '', number: ' <n>' }[typeof option.default as string] ?? ' <text>';
    const fallback = option.default ? ` (default: ${option.default})` : '';
    return `  ${`--${name}${value}`.padEnd(22)}${option.help}${fallback}`;
  });
}

/** Picks the items that a comma-separated option names. An empty option picks all of them. */
export function choose<Item extends { readonly name: string }>(items: readonly Item[], names: string): readonly Item[] {
  if (names === '') return items;
  return names.split(',').map((name) => {
    const item = items.find((candidate) => candidate.name === name.trim());
    if (item === undefined) throw new UsageError(`Unknown name "${name}". Choose from: ${namesOf(items)}.`);
    return item;
  });
}

export function namesOf(items: readonly { readonly name: string }[]): string {
  return items.map(({ name }) => name).join(', ');
}
