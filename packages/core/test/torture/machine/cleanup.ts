/** Cleanup steps, which run in reverse order however the scenario ends. */
const steps: (() => void)[] = [];

/** @returns a function that runs the step now instead of later */
export function cleanUpLater(step: () => void): () => void {
  steps.push(step);
  return () => {
    const index = steps.indexOf(step);
    if (index === -1) return;
    steps.splice(index, 1);
    step();
  };
}

export function cleanUp(): void {
  for (let step = steps.pop(); step !== undefined; step = steps.pop()) {
    try {
      step();
    } catch (error) {
      console.error(`Cleanup failed: ${error instanceof Error ? error.message : String(error)}`);
    }
  }
}
