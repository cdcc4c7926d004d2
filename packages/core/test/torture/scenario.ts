/** A scenario's settings, from the command line. */
export interface ScenarioSettings {
  readonly rounds: number | undefined;
  readonly seed: number;
  /** The working directory, which is removed if the scenario passes. */
  readonly scratch: string;
  readonly fileSystems: readonly string[];
  readonly print: (line: string) => void;
}

export interface ScenarioOutcome {
  /** Statistics for the summary line, in order. */
  readonly stats: Readonly<Record<string, number | string>>;
  /** Empty if the scenario passed. */
  readonly problems: readonly string[];
}

/** Merges the outcomes of a scenario's parts. */
export function mergeOutcomes(outcomes: readonly ScenarioOutcome[]): ScenarioOutcome {
  return {
    stats: Object.assign({}, ...outcomes.map(({ stats }) => stats)),
    problems: outcomes.flatMap(({ problems }) => problems),
  };
}

export interface Scenario {
  readonly name: string;
  readonly about: string;
  run(settings: ScenarioSettings): Promise<ScenarioOutcome>;
}

/** A prerequisite is missing. This is not a failure, but nothing was tested. */
export class CannotRunError extends Error {}
