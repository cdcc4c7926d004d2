export type { LaneHeap } from './lane.js';
