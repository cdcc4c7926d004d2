import type { JobsResponse } from '@holdfast/contract';
import { type ReactNode, type RefObject, useRef, useState } from 'react';
import { PAGE_ROWS } from '../../../api/jobs.js';
import table from '../../../components/data/table.module.css';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { NewRowsNotice } from '../../../components/feedback/new-rows-notice.js';
import { rowFocus } from '../../../keyboard/row-focus.js';
import { useShortcuts } from '../../../keyboard/shortcuts.js';
import { useFreshness } from '../../../live/freshness.js';
import { useStableRows } from '../../../live/stable-rows.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { LiveTableContainer } from '../../live-table-container.js';
import { Pager, pagerText } from '../../pager.js';
import type { Pagination } from '../../pagination.js';
import { jobsText } from '../jobs-text.js';
import type { JobSelection } from '../selection/selection.js';
import { SelectionBox, SelectPageBox } from '../selection/selection-box.js';
import styles from './job-list.module.css';
import { JobTable, type SlowestLink } from './job-table.js';

interface JobListProps {
  readonly response: JobsResponse;
  /**
   * Identifies the list and page. A frozen row order resets when it changes. Placeholder rows need a key of their own.
   */
  readonly listKey: string;
  readonly label: string;
  /** Absent if the list has only one page. */
  readonly pages: Pagination | undefined;
  readonly bySlowest?: SlowestLink | undefined;
  readonly empty: ReactNode;
  readonly selection?: JobSelection;
  /** The actions for the selected jobs. */
  readonly bar?: ReactNode;
  /** Pass `false` if all jobs in the list have the same state. */
  readonly showState?: boolean;
}

/** The job table with pagination and keyboard navigation. Its row order freezes during hover and selection. */
export function JobList(props: JobListProps) {
  const { response, listKey, label, pages, empty, selection, bar, showState = true } = props;
  const container = useRef<HTMLDivElement>(null);
  const [hovered, setHovered] = useState(false);
  const { openId, open, hrefOf } = useOpenJob();
  const selected = (selection?.size ?? 0) > 0 || selection?.all === true;
  const stable = useStableRows(listKey, response.rows, hovered || selected);
  const dimmed = useFreshness().kind === 'stale';
  useRowShortcuts(container, openId, open, selection);
  const ids = stable.rows.map((row) => row.id);
  if (ids.length === 0) {
    return (
      <>
        <NoRows response={response} pages={pages} empty={empty} />
        {selected && bar}
      </>
    );
  }
  return (
    <div className={styles.list}>
      {bar}
      <LiveTableContainer
        ref={container}
        onHover={setHovered}
        note={stable.newer > 0 && <NewRowsNotice label={jobsText.newer(stable.newer)} onShow={stable.resetOrder} />}
      >
        <JobTable
          rows={stable.rows}
          filter={response.filter}
          removed={stable.removed}
          showState={showState}
          bySlowest={props.bySlowest}
          label={label}
          openId={openId}
          hrefOf={hrefOf}
          onOpen={open}
          dimmed={dimmed}
          {...(selection === undefined
            ? {}
            : {
                selection: {
                  head: <SelectPageBox ids={ids} selection={selection} />,
                  cell: (row) => <SelectionBox id={row.id} ids={ids} selection={selection} />,
                  has: selection.has,
                },
              })}
        />
      </LiveTableContainer>
      <ListPager response={response} pages={pages} />
    </div>
  );
}

type Paged = Pick<JobListProps, 'response' | 'pages'>;

function NoRows({ response, pages, empty }: Paged & Pick<JobListProps, 'empty'>) {
  const isLater = pages?.cursor !== undefined;
  const isEnd = isLater && response.next === undefined && response.scan?.exhausted !== false;
  return (
    <>
      <div className={table.frame}>{isEnd ? <EmptyState title={pagerText.emptyPage} /> : empty}</div>
      {(isLater || response.next !== undefined) && <ListPager response={response} pages={pages} />}
    </>
  );
}

function ListPager({ response, pages }: Paged) {
  const { rows, next, total, scan } = response;
  return pages && <Pager pages={pages} rows={rows.length} pageRows={PAGE_ROWS} next={next} total={total} scan={scan} />;
}

/** `j` and `k` move between rows. If the job panel is open, it follows the focus. `x` selects a row. */
function useRowShortcuts(
  container: RefObject<HTMLDivElement | null>,
  openId: string | undefined,
  open: (id: string) => void,
  selection: JobSelection | undefined,
): void {
  const rows = rowFocus(container);
  const move = (step: number) => {
    const id = rows.move(step, openId);
    if (openId !== undefined && id !== undefined) open(id);
  };
  const toggle = () => {
    const id = rows.current() ?? openId;
    if (id !== undefined) selection?.toggle(id);
  };
  useShortcuts({ j: () => move(1), k: () => move(-1), ...(selection === undefined ? {} : { x: toggle }) });
}
