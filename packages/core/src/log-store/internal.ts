// Internal: parts of the log store, for the tests and benchmarks of other packages.

export { crc32c } from './log/format/crc32c.js';
export { decodeSegmentHeader } from './log/format/segment-header.js';
export { NodeFileSystem } from './log/node-file-system.js';
export { SegmentedLog } from './log/segmented-log.js';
export { createSegment } from './log/writing/segment-writer.js';
export { openInThreadStore } from './open-in-thread-store.js';
export { JobTable } from './state/jobs/job-table.js';
export type { EnqueueFields } from './state/records/enqueue-record.js';
