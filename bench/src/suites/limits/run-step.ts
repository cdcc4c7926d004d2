// Runs one step, and prints its figures as JSON.
import { STEPS, type Steps } from './steps.js';

const [step, ...args] = JSON.parse(process.argv[2] ?? '') as [keyof Steps, ...unknown[]];
const figures: unknown = await Reflect.apply(STEPS[step], undefined, args);
process.stdout.write(`${JSON.stringify(figures ?? null)}\n`);
