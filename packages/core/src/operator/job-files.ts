// Internal and frozen: do not add exports to this entry point. See docs/reference/api.md.

export type { ImportSource } from '../job-files/import-lines.js';
export { matchingJobs } from '../job-files/matching-jobs.js';
export { decoderFor } from '../job-files/text-decoder.js';
/** Export and import of jobs over any `JobStore`, shared by the admin API and the CLI. */
export { type ExportFormat, type ExportOptions, exportJobs } from './export-jobs.js';
export { type ImportOptions, importJobs } from './importing/import-jobs.js';
