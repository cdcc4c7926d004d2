import type { RunFacts } from '../../runner/run-facts.js';
import { type Spread, spreadOf } from '../../runner/statistics.js';
import type { Entrant, Setting } from './entrant.js';
import { FIGURES, type FigureName, type Figures, timesBetter } from './figures.js';
import { nearestTurn, type Turn } from './turns.js';
import type { Workload } from './workload.js';

/** A successful run. */
export interface RunRecord extends Turn {
  readonly round: number;
  readonly workload: string;
  readonly figures: Figures;
}

type Spreads = Readonly<Partial<Record<FigureName, Spread>>>;

export interface EntrantResult {
  readonly runs: number;
  readonly figures: Spreads;
  /** How many times better the log store was in the adjacent run. */
  readonly timesLog: Spreads;
  /** The same ratio for the PostgreSQL store. Set only for queues on PostgreSQL. */
  readonly timesPostgres?: Spreads;
}

export interface WorkloadResult {
  readonly name: string;
  readonly title: string;
  readonly compared: readonly FigureName[];
  readonly entrants: Readonly<Record<string, EntrantResult>>;
}

export interface PresentEntrant {
  readonly name: string;
  readonly title: string;
  /** Absent until one of its runs has succeeded. */
  readonly version?: string;
  readonly afterPowerCut: string;
  readonly settings: readonly Setting[];
}

/** A queue that is unavailable on this machine. */
export interface Missing {
  readonly title: string;
  readonly reason: string;
}

/** A failed run. */
export interface Problem {
  readonly entrant: string;
  readonly workload: string;
  readonly round: number;
  readonly message: string;
}

export interface ComparisonResults extends RunFacts {
  readonly scale: number;
  /** The number of completed rounds. */
  readonly rounds: number;
  readonly roundsWanted: number;
  readonly entrants: readonly PresentEntrant[];
  readonly missing: readonly Missing[];
  readonly problems: readonly Problem[];
  readonly workloads: readonly WorkloadResult[];
}

export interface References {
  readonly log: string;
  readonly postgres: string;
}

/** Summarizes the runs of one workload over all rounds. */
export function summariseWorkload(
  { name, title, compared }: Pick<Workload, 'name' | 'title' | 'compared'>,
  entrants: readonly Pick<Entrant, 'name' | 'server'>[],
  records: readonly RunRecord[],
  references: References,
): WorkloadResult {
  const own = records.filter(({ workload }) => workload === name);
  const results = entrants.flatMap((entrant): [string, EntrantResult][] => {
    const runs = own.filter((record) => record.entrant === entrant.name);
    if (runs.length === 0) return [];
    const result = {
      runs: runs.length,
      figures: spreads((figure) => runs.flatMap((run) => run.figures[figure] ?? [])),
      timesLog: timesOf(runs, own, references.log),
    };
    if (entrant.server?.kind !== 'postgres') return [[entrant.name, result]];
    return [[entrant.name, { ...result, timesPostgres: timesOf(runs, own, references.postgres) }]];
  });
  return { name, title, compared, entrants: Object.fromEntries(results) };
}

/** Divides each run by the nearest run of the reference queue in the same round. */
function timesOf(runs: readonly RunRecord[], all: readonly RunRecord[], reference: string): Spreads {
  if (runs[0]?.entrant === reference) return {};
  const ofReference = all.filter(({ entrant }) => entrant === reference);
  return spreads((figure) =>
    runs.flatMap((run) => {
      const sameRound = ofReference.filter(({ round }) => round === run.round);
      const pair = nearestTurn(sameRound, run.turn);
      return pair === undefined ? [] : (timesBetter(figure, pair.figures, run.figures) ?? []);
    }),
  );
}

function spreads(valuesOf: (figure: FigureName) => readonly number[]): Spreads {
  const names = Object.keys(FIGURES) as FigureName[];
  return Object.fromEntries(
    names.flatMap((name) => {
      const values = valuesOf(name);
      return values.length === 0 ? [] : [[name, spreadOf(values)]];
    }),
  );
}
