// Internal and frozen: do not add exports to this entry point. See docs/reference/api.md.

/** Export and import of jobs over any `JobStore`, shared by the admin API and the CLI. */
export { type ExportFormat, type ExportOptions, exportJobs } from './export-jobs.js';
export { type ImportOptions, importJobs } from './import-jobs.js';
export type { ImportSource } from './import-lines.js';
export { matchingJobs } from './matching-jobs.js';
