import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { LIMITS } from './bounds.js';

const PAGE = readFileSync(new URL('../../../../docs/reference/options.md', import.meta.url), 'utf8');

function size(bytes: number): string {
  const power = Math.floor(Math.log2(bytes) / 10);
  return `${bytes / 1024 ** power} ${['bytes', 'KiB', 'MiB', 'GiB'][power]}`;
}

it.each(['segmentBytes', 'diskReserveBytes'] as const)('documents the default and limits of %s', (option) => {
  const range = `${size(LIMITS[`${option}Min`])} to ${size(LIMITS[`${option}Max`])}`;
  expect(PAGE).toContain(`| \`${option}\` | \`number\` | ${size(LIMITS[`${option}Default`])} | ${range} |`);
});
