import type { JobResponse } from '@holdfast/contract';
import { PayloadView } from '../../components/data/payload-view.js';
import { apiUrl } from '../../mount.js';
import { jobText } from './job-text.js';

/** The payload or result of a job, with a download if it is too large to show. */
export function JobValue({ job, part }: Pick<JobResponse, 'job'> & { readonly part: 'payload' | 'result' }) {
  const value = job[part];
  if (value === undefined) return null;
  return (
    <PayloadView
      title={jobText[part]}
      size={jobText.bytes(value.bytes)}
      payload={value}
      downloadUrl={value.truncated ? apiUrl(['jobs', job.id, part]).href : undefined}
      text={jobText.payloadView}
    />
  );
}
