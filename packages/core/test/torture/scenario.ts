/** A scenario's settings, from the command line. */
export interface RigSettings {
  readonly rounds: number | undefined;
  readonly seed: number;
  /** The working directory, which is removed if the scenario passes. */
  readonly scratch: string;
  readonly fileSystems: readonly string[];
  readonly say: (line: string) => void;
}

export interface RigOutcome {
  /** Statistics for the summary line, in order. */
  readonly figures: Readonly<Record<string, number | string>>;
  /** Empty if the scenario passed. */
  readonly problems: readonly string[];
}

/** Merges the outcomes of a scenario's parts. */
export function together(outcomes: readonly RigOutcome[]): RigOutcome {
  return {
    figures: Object.assign({}, ...outcomes.map(({ figures }) => figures)),
    problems: outcomes.flatMap(({ problems }) => problems),
  };
}

export interface Rig {
  readonly name: string;
  readonly about: string;
  run(settings: RigSettings): Promise<RigOutcome>;
}

/** A prerequisite is missing. This is not a failure, but nothing was tested. */
export class CannotRunError extends Error {}
