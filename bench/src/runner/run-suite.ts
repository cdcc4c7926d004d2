import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { optionsHelp, parseOptions } from './options.js';
import { runFacts, runLine } from './run-facts.js';
import type { Suite, SuiteContext } from './suite.js';

const RESULTS_DIRECTORY = fileURLToPath(new URL('../../results', import.meta.url));

const COMMON_OPTIONS = {
  directory: { default: tmpdir(), help: 'where to create temporary stores' },
  json: { default: '', help: 'the results file (default: in bench/results)' },
  help: { default: false, help: 'show this text' },
};

/** Parses a suite's options, runs it and returns the text to print. */
export async function runSuite(name: string, suite: Suite, args: readonly string[]): Promise<string> {
  const declared = { ...suite.options, ...COMMON_OPTIONS };
  const options = parseOptions(declared, args);
  if (options.help) return [suite.summary, '', ...optionsHelp(declared)].join('\n');

  const facts = runFacts(['npm run bench --', name, ...args].join(' '));
  let savedFile: string | undefined;
  const context: SuiteContext = {
    facts,
    temporaryDirectory: () => temporaryDirectory(options.directory, name),
    save(results) {
      savedFile = resolve(options.json || join(RESULTS_DIRECTORY, `${name}.json`));
      writeAtomically(savedFile, `${JSON.stringify({ ...facts, ...results }, null, 2)}\n`);
    },
  };
  const report = await suite.run(options, context);
  return [runLine(facts), '', ...report, ...(savedFile === undefined ? [] : ['', `Results: ${savedFile}`])].join('\n');
}

const temporaryDirectories: string[] = [];
process.on('exit', () => {
  for (const directory of temporaryDirectories) rmSync(directory, { recursive: true, force: true });
});

function temporaryDirectory(parent: string, name: string): string {
  const directory = mkdtempSync(join(parent, `holdfast-bench-${name}-`));
  temporaryDirectories.push(directory);
  return directory;
}

function writeAtomically(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.tmp`, text);
  renameSync(`${file}.tmp`, file);
}
