import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesOf, runGoldenScenario, viewAfterOpen } from './golden-scenario.js';

/** Writes the golden directory, plus a JSON file with the jobs that opening it shows. */
export function makeGolden(directory: string): void {
  if (existsSync(directory)) throw new Error(`${directory} already exists. Golden data must never be regenerated.`);
  mkdirSync(directory);
  const harness = runGoldenScenario();
  for (const [name, bytes] of filesOf(harness)) writeFileSync(join(directory, name), bytes);
  writeFileSync(`${directory}.json`, `${JSON.stringify(viewAfterOpen(harness), null, 1)}\n`);
}
