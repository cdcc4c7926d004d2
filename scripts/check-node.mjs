// Stops a command on a version of Node that is too old. It runs as a process of its own before the command, because
// an old Node may fail to load the other scripts before any of their code runs.
import { readFileSync } from 'node:fs';

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const oldest = engines.node.replace('>=', '');
const { node } = process.versions;

if (node.localeCompare(oldest, 'en', { numeric: true }) < 0) {
  console.error(`Holdfast needs Node ${oldest} or newer, but this is Node ${node}.`);
  process.exitCode = 1;
}
