import { CannotRunError, mergeOutcomes, type Scenario, type ScenarioOutcome } from '../scenario.js';
import { openFromContainers } from './other-namespaces.js';
import { turnReadOnly } from './read-only.js';
import { openInLittleMemory } from './small-memory.js';
import { workThrottled } from './throttled-disk.js';

const PARTS = {
  namespaces: openFromContainers,
  readOnly: turnReadOnly,
  throttled: workThrottled,
  memory: openInLittleMemory,
};

/**
 * Tests container limits and degraded machines. Parts that cannot run here are listed in the summary with the reason.
 */
export const limits: Scenario = {
  name: 'limits',
  about:
    'opens from other namespaces, a disk that turns read-only, 20 writes per second, a 2 GiB log in 150 MiB (root)',
  async run(settings) {
    const outcomes: ScenarioOutcome[] = [];
    const reasons: string[] = [];
    for (const [name, part] of Object.entries(PARTS)) {
      settings.print(name);
      try {
        outcomes.push(await part(settings));
      } catch (error) {
        if (!(error instanceof CannotRunError)) throw error;
        reasons.push(error.message);
        outcomes.push({ stats: { [name]: `NOT RUN (${error.message})` }, problems: [] });
      }
    }
    if (reasons.length === outcomes.length) throw new CannotRunError(reasons.join('; '));
    return mergeOutcomes(outcomes);
  },
};
