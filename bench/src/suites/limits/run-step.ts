import { serveStep } from '../../runner/steps.js';
import { STEPS } from './steps.js';

await serveStep(STEPS);
