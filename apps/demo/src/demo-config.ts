import { randomInt } from 'node:crypto';
import { join, resolve } from 'node:path';
import { z } from 'zod';

/** Read from environment variables at startup. */
export interface DemoConfig {
  /** The first port to try; 0 picks any free port. */
  readonly port: number;
  readonly queueDirectory: string;
  readonly mailDirectory: string;
  /** With more than one, the shop only takes orders and the other processes run the jobs. */
  readonly processes: number;
  /** Whether the simulated customer starts automatically. */
  readonly customer: boolean;
  /** Whether ordering the SKU `poison` kills the process. */
  readonly poison: boolean;
  /** A delay added to each receipt, so that running jobs are visible in the dashboard. */
  readonly slowMs: number;
  /** Seeds the simulated customer and the webhook receiver. */
  readonly seed: number;
}

export class ConfigError extends Error {}

/** @throws ConfigError naming every invalid variable */
export function readConfig(env: NodeJS.ProcessEnv, workingDirectory: string): DemoConfig {
  const parsed = environment.safeParse(env);
  if (!parsed.success) {
    const problems = parsed.error.issues.map((issue) => `${issue.path.join('.')} ${issue.message}`);
    throw new ConfigError(`The demo cannot start: ${problems.join('; ')}.`);
  }
  const { PORT, DEMO_DATA, DEMO_PROCESSES, DEMO_CUSTOMER, DEMO_POISON, DEMO_SLOW_MS, DEMO_SEED } = parsed.data;
  const data = resolve(workingDirectory, DEMO_DATA);
  return {
    port: PORT,
    queueDirectory: join(data, 'queue'),
    mailDirectory: join(data, 'mails'),
    processes: DEMO_PROCESSES,
    customer: DEMO_CUSTOMER,
    poison: DEMO_POISON,
    slowMs: DEMO_SLOW_MS,
    seed: DEMO_SEED ?? randomInt(1_000_000),
  };
}

const environment = z.object({
  PORT: integer(0, 65_535).default(3000),
  DEMO_DATA: z.string().min(1, 'must not be empty').default('demo-data'),
  DEMO_PROCESSES: integer(1, 16).default(1),
  DEMO_CUSTOMER: onOrOff().default(true),
  DEMO_POISON: onOrOff().default(false),
  DEMO_SLOW_MS: integer(0, 600_000).default(0),
  DEMO_SEED: integer(0, 2 ** 32 - 1).optional(),
});

function integer(min: number, max: number) {
  const problem = `must be an integer from ${min} to ${max}`;
  return z
    .string()
    .regex(/^\d{1,10}$/, problem)
    .transform(Number)
    .refine((value) => value >= min && value <= max, problem);
}

function onOrOff() {
  return z.enum(['on', 'off'], 'must be "on" or "off"').transform((word) => word === 'on');
}
