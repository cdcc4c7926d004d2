/** The bounds that the comment of `JobStore.jobNames` states. */
export const JOB_NAMES = { listedMax: 500, rareJobsMax: 200 } as const;
