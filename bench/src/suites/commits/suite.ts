import { rotated } from '../../runner/rounds.js';
import { reliabilityNote } from '../../runner/run-facts.js';
import { stepRunner } from '../../runner/steps.js';
import { defineSuite, progress } from '../../runner/suite.js';
import { builtCheckouts, WORKING_TREE } from './checkout.js';
import type { Measurements } from './run-step.js';
import { type Costs, commitsTable } from './table.js';

const measure = stepRunner<Measurements>(new URL('./run-step.js', import.meta.url));

export const suite = defineSuite({
  summary: "The working tree's log store beside that of earlier commits.",
  options: {
    against: { default: 'HEAD', help: 'commits or paths of built checkouts, separated by commas' },
    rounds: { default: 6, help: 'runs of each checkout' },
    scale: { default: 1, help: 'multiplies job counts' },
  },
  async run({ against, rounds, scale }, context) {
    const names = against.split(',').map((name) => name.trim());
    const subject = (name: string, checkout: string) => ({ name, checkout, rounds: [] as Costs[] });
    const own = subject('Working tree', WORKING_TREE);
    const earlier = builtCheckouts(names, context).map((checkout, index) => subject(names[index]!, checkout));
    const directory = context.temporaryDirectory();
    for (let round = 0; round < rounds; round++) {
      for (const each of rotated([own, ...earlier], round)) {
        progress(`round ${round + 1} of ${rounds}: ${each.name}`);
        each.rounds.push(measure('logCosts', each.checkout, directory, scale));
      }
      context.save({ rounds, scale, own, earlier });
    }
    const note = 'Ranges are in parentheses. CPU time includes all threads, and less is better.';
    return [...commitsTable(own, earlier), '', `${reliabilityNote({ rounds, scale })} ${note}`];
  },
});
