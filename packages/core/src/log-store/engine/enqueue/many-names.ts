import type { Shape } from '../../state/jobs/shape.js';
import type { ShapeTable } from '../../state/jobs/shape-table.js';
import type { ManyNames } from '../engine-calls.js';

/** Far more than an application has handlers, and reached while the names take only a few megabytes. */
const MANY_NAMES = 5000;

/** Returns a check for the shapes of new jobs. It reports the first queue whose jobs have very many names. */
export function manyNamesCheck(shapes: ShapeTable, report: (found: ManyNames) => void): (shape: Shape) => void {
  let isReported = false;
  return ({ lane: { queue } }) => {
    const names = shapes.namesInUse(queue);
    if (isReported || names < MANY_NAMES || queue.isInternal) return;
    isReported = true;
    // The oldest and the newest names may be the application's ordinary ones.
    const middle = queue.lanes >> 1;
    const examples = [...queue.lanesNow()].slice(middle, middle + 3).map(({ name }) => name);
    report({ queue: queue.name, names, examples });
  };
}
