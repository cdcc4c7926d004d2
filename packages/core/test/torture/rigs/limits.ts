import { CannotRunError, type Rig, type RigOutcome, together } from '../rig.js';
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

/** What a container or a sick machine does to a store. A part that cannot run here is named in the summary, with the reason. */
export const limits: Rig = {
  name: 'limits',
  about: 'openers in other namespaces, a disk that turns read-only, one of 20 writes a second, 2 GiB in 150 MiB (root)',
  async run(settings) {
    const outcomes: RigOutcome[] = [];
    const reasons: string[] = [];
    for (const [name, part] of Object.entries(PARTS)) {
      settings.say(name);
      try {
        outcomes.push(await part(settings));
      } catch (error) {
        if (!(error instanceof CannotRunError)) throw error;
        reasons.push(error.message);
        outcomes.push({ figures: { [name]: `NOT RUN (${error.message})` }, problems: [] });
      }
    }
    if (reasons.length === outcomes.length) throw new CannotRunError(reasons.join('; '));
    return together(outcomes);
  },
};
