// Internal: only for Holdfast's own packages. Any release can change these names.

export { chooseSeed } from './seeded-random.js';
export { settled } from './virtual-clock.js';
