import fc from 'fast-check';

// Left to itself, fast-check draws a seed for each property, and names it only after a failure.
const seed = process.env.HOLDFAST_SEED;
if (seed !== undefined) fc.configureGlobal({ seed: Number(seed) });
