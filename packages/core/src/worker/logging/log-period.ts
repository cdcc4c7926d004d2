/** What a line is about, from the general to the specific. */
export type Cause = readonly [origin: string, kind: string, subject: string, message: string];

/**
 * The most lines that a period has in all, for one origin and for one kind. A line can exceed `usual` only if its cause
 * is new and little has been logged about something like it, so that a cause with many forms cannot hide another.
 */
const ALLOWANCES = {
  all: { usual: 20, forNew: 30 },
  origin: { usual: 12, forNewKind: 16, forNewSubject: 20 },
  kind: { usual: 10, forNewSubject: 14 },
} as const;
/** Fewer lines than this count as little. */
const FEW_LINES = 3;
const MESSAGE = 3;
const SUMMARIES_MAX = 5;
/** Bounds each table. A full one drops its rarer half. */
const TRACKED_MAX = 1000;

/** The keys under which a line counts. */
type Groups = Record<'all' | 'origin' | 'kind' | 'kindAndSubject' | 'subject', string>;

interface Tally {
  count: number;
}

interface Kind<Line> extends Tally {
  omitted: number;
  latest?: Line;
  /** How many different messages have been omitted without ever having had a line. */
  unnamed: number;
}

interface Unnamed<Line> extends Tally {
  readonly keys: readonly string[];
  readonly line: Line;
}

/** The omitted lines of one kind. */
export interface Summary<Line> {
  readonly count: number;
  readonly latest: Line;
  /** The most frequent of them whose message has had no line. */
  readonly unnamed: Line | undefined;
}

/** Decides which lines one log has in one period, and counts the others. */
export class LogPeriod<Line> {
  readonly #kinds = new Map<string, Kind<Line>>();
  readonly #unnamed = new Map<string, Unnamed<Line>>();
  /** The parts of causes that have had a line, and have occurred in every period since. */
  readonly #named = new Set<string>();
  readonly #lines = new Map<string, number>();
  readonly #kindsBefore: ReadonlyMap<string, Omit<Kind<Line>, 'latest'>>;
  readonly #namedBefore: ReadonlySet<string>;
  #omitted = 0;

  constructor(previous?: LogPeriod<Line>) {
    this.#kindsBefore = previous ? previous.#kinds : new Map();
    this.#namedBefore = previous ? previous.#named : new Set();
  }

  get isEmpty(): boolean {
    return this.#kinds.size === 0;
  }

  /** Counts an occurrence of `key`. Returns whether it has had at most `countMax`, in this period and in the last. */
  isOccasional(key: string, countMax: number): boolean {
    const { count } = tally(this.#kinds, key, { count: 0, omitted: 0, unnamed: 0 });
    return Math.max(count, this.#kindsBefore.get(key)?.count ?? 0) <= countMax;
  }

  /** Whether to log `line`: if its cause is new or its kind is occasional, and the allowances permit it. */
  admits(cause: Cause, line: Line, occasionalMax: number): boolean {
    const keys = cause.map((_, index) => cause.slice(0, index + 1).join('\n'));
    const isOccasional = this.isOccasional(keys[1]!, occasionalMax);
    for (const key of keys) if (this.#namedBefore.has(key) && this.#named.size < TRACKED_MAX) this.#named.add(key);
    const firstNew = keys.findIndex((key) => !this.#named.has(key));
    const isNew = firstNew >= 0 && !(firstNew === MESSAGE && this.#hasEndlessMessages(keys[1]!));
    const [origin, kind, kindAndSubject] = keys;
    const groups = { all: '', origin: origin!, kind: kind!, kindAndSubject: kindAndSubject!, subject: `\n${cause[2]}` };
    if (!(isNew || isOccasional) || !this.#fits(groups, isNew)) {
      this.#omit(keys, line, firstNew < 0);
      return false;
    }
    for (const key of Object.values(groups)) this.#lines.set(key, this.#linesOf(key) + 1);
    this.#name(keys);
    return true;
  }

  /** Ends the period. Returns the kinds with the most omitted lines, and the number of other omitted lines. */
  summarize(): { readonly summaries: readonly Summary<Line>[]; readonly others: number } {
    const kinds = [...this.#kinds].filter(([, { omitted }]) => omitted > 0);
    // Of equally frequent messages, the latest comes first.
    const candidates = [...this.#unnamed.values()].reverse().sort((one, other) => other.count - one.count);
    const summaries = kinds
      .sort(([, one], [, other]) => other.omitted - one.omitted)
      .slice(0, SUMMARIES_MAX)
      .map(([key, { omitted, latest }]) => {
        const unnamed = candidates.find(({ keys }) => keys[1] === key);
        if (unnamed !== undefined) this.#name(unnamed.keys);
        return { count: omitted, latest: latest!, unnamed: unnamed?.line };
      });
    return { summaries, others: summaries.reduce((left, { count }) => left - count, this.#omitted) };
  }

  #fits(groups: Groups, isNew: boolean): boolean {
    const { all, origin, kind } = ALLOWANCES;
    const isRare = (group: keyof Groups): boolean => isNew && this.#linesOf(groups[group]) < FEW_LINES;
    const ofOrigin = isRare('kind') ? origin.forNewKind : origin.usual;
    return (
      this.#linesOf(groups.all) < (isRare('origin') || isRare('subject') ? all.forNew : all.usual) &&
      this.#linesOf(groups.origin) < (isRare('subject') ? origin.forNewSubject : ofOrigin) &&
      this.#linesOf(groups.kind) < (isRare('kindAndSubject') ? kind.forNewSubject : kind.usual)
    );
  }

  /** Such messages contain an id. Only the summary then names one, so that a long outage has a line a period. */
  #hasEndlessMessages(kind: string): boolean {
    return (this.#kindsBefore.get(kind)?.unnamed ?? 0) > ALLOWANCES.kind.usual;
  }

  #linesOf(key: string): number {
    return this.#lines.get(key) ?? 0;
  }

  #name(keys: readonly string[]): void {
    for (const key of keys) this.#named.add(key);
    this.#unnamed.delete(keys[MESSAGE]!);
  }

  #omit(keys: readonly string[], line: Line, isNamed: boolean): void {
    const kind = this.#kinds.get(keys[1]!)!;
    this.#omitted++;
    kind.omitted++;
    kind.latest = line;
    if (!isNamed && tally(this.#unnamed, keys[MESSAGE]!, { count: 0, keys, line }).count === 1) kind.unnamed++;
  }
}

function tally<Value extends Tally>(table: Map<string, Value>, key: string, initial: Value): Value {
  if (table.size >= TRACKED_MAX && !table.has(key)) {
    const rarestFirst = [...table].sort(([, one], [, other]) => one.count - other.count);
    for (const [rare] of rarestFirst.slice(0, TRACKED_MAX / 2)) table.delete(rare);
  }
  const value = table.getOrInsert(key, initial);
  value.count++;
  return value;
}
