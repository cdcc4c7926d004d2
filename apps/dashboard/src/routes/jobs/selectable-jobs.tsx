import type { JobFilter, JobState, JobsResponse } from '@holdfast/contract';
import type { ReactNode } from 'react';
import type { Pagination } from '../pagination.js';
import { BulkBar } from './selection/bulk-bar.js';
import type { JobSelection } from './selection/selection.js';
import { JobList } from './table/job-list.js';
import type { SlowestLink } from './table/job-table.js';

interface SelectableJobsProps {
  readonly response: JobsResponse;
  readonly filterKey: string;
  readonly selection: JobSelection;
  readonly state: JobState | undefined;
  /** Changes when a search finds more rows, so that they appear even while the row order is frozen. */
  readonly revision?: number | undefined;
  readonly matching: (() => JobFilter) | undefined;
  readonly label: string;
  readonly pages: Pagination | undefined;
  readonly bySlowest?: SlowestLink;
  readonly empty: ReactNode;
  readonly showState?: boolean;
}

/** A job list with checkboxes and bulk actions. */
export function SelectableJobs(props: SelectableJobsProps) {
  const { response, filterKey, selection, state, matching, label, pages, empty, showState = true } = props;
  return (
    <JobList
      response={response}
      listKey={JSON.stringify([filterKey, pages?.cursor, pages?.isLoading, props.revision])}
      label={label}
      pages={pages}
      bySlowest={props.bySlowest}
      empty={empty}
      selection={selection}
      showState={showState}
      bar={
        <BulkBar
          selection={selection}
          state={state}
          total={response.total}
          matching={matching}
          shown={response.rows.length}
        />
      }
    />
  );
}
