import type { Job, StepContext } from '@holdfast/core';

/** A handler that sleeps, in its own file so that it can be isolated. */
export default async function sleeper({ payload }: Job<number>, { step }: StepContext): Promise<number | string> {
  const value = await step.run('before', Math.random);
  try {
    await step.sleep('pause', payload);
    return value;
  } catch {
    return step.run('caught', () => 'caught');
  }
}
