// Derives the stores' backoff jitter from HOLDFAST_SEED. Node preloads this file into every thread and process that a
// test starts, and each of them draws the same sequence.
//
// A store draws its jitter in `Random.fraction`. Every other caller of `Math.random` still gets unseeded numbers, so
// temporary names stay unique, and a library cannot shift the sequence by drawing from it.

const unseeded = Math.random;
let draws = 0;

/** The PostgreSQL harness computes the same sequence in SQL. */
function nextFraction() {
  const { createHash } = require('node:crypto');
  return createHash('sha256').update(`${process.env.HOLDFAST_SEED} ${++draws}`).digest().readUInt32BE() / 2 ** 32;
}

/** @param {() => unknown} callee */
function nameOfCaller(callee) {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const trace = { stack: '' };
  Error.stackTraceLimit = 1;
  Error.prepareStackTrace = (_, [caller]) => caller?.getFunctionName();
  try {
    Error.captureStackTrace(trace, callee);
    return trace.stack;
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** @returns {number} */
function random() {
  return nameOfCaller(random) === 'fraction' ? nextFraction() : unseeded();
}

Math.random = random;

exports.restartJitter = () => {
  draws = 0;
};
