export { type FollowUpdate, follow } from './follow.js';
export { FollowError, type FollowOptions, type StreamUpdate } from './stream-route.js';
