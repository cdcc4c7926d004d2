import type { JobState } from '@holdfast/contract';
import { useEffect, useRef } from 'react';
import { Link, useLocation, useSearch } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { displayState, StateBadge } from '../../../components/data/state-badge.js';
import { MiddleEllipsis } from '../../../components/text/middle-ellipsis.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { withParams } from '../../search-params.js';
import { flowText as text } from '../detail/flow-text.js';
import { countByState, isRootFailure, type ShownMember } from '../detail/member-states.js';
import { FlowProgress } from '../flow-progress.js';
import styles from './flow-graph.module.css';
import type { Box } from './layout.js';

interface GraphNodeProps {
  readonly node: number;
  readonly box: Box;
  readonly members: readonly ShownMember[];
}

/** One job, which opens its panel, or several, which open in the table. */
export function GraphNode({ node, box, members }: GraphNodeProps) {
  const only = members.length === 1 ? members[0] : undefined;
  return (
    <li className={styles.place} style={box} data-row={only?.jobId}>
      {only === undefined ? <GroupLink node={node} members={members} /> : <JobLink member={only} />}
    </li>
  );
}

function JobLink({ member }: { readonly member: ShownMember }) {
  const { openId, hrefOf } = useOpenJob();
  const isOpen = openId === member.jobId;
  const link = useRef<HTMLAnchorElement>(null);
  // The job's panel narrows the graph, which can push the node out of view.
  useEffect(() => {
    if (isOpen) link.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isOpen]);
  return (
    <Link
      ref={link}
      href={hrefOf(member.jobId)}
      className={classNames(styles.node, isFailing(member) && styles.failing, isRootFailure(member) && styles.failed)}
      title={visibleText(text.nodeTitle(member))}
      aria-current={isOpen ? 'true' : undefined}
      data-row-target=""
    >
      <span className={styles.key}>
        <MiddleEllipsis text={member.key} />
      </span>{' '}
      <span>
        <StateBadge state={displayState(member)} />
      </span>
    </Link>
  );
}

function isFailing({ failing, retrying }: ShownMember): boolean {
  return failing !== undefined || retrying === true;
}

function GroupLink({ node, members }: Omit<GraphNodeProps, 'box'>) {
  const [path] = useLocation();
  const search = useSearch();
  const states = countByState(members);
  const count = (state: JobState) => states.get(state) ?? 0;
  const counts = {
    total: members.length,
    completed: count('completed'),
    dead: count('dead'),
    cancelled: count('cancelled'),
  };
  const summary = text.stateCounts(states);
  const hasFailure = members.some(isRootFailure);
  return (
    <Link
      href={`${path}${withParams(search, { view: 'table', node: String(node), state: undefined, q: undefined })}`}
      className={classNames(
        styles.node,
        styles.group,
        members.some(isFailing) && styles.failing,
        hasFailure && styles.failed,
      )}
      title={summary}
    >
      <span className={styles.key}>
        <VisibleText text={text.groupName(members)} />
      </span>{' '}
      <span aria-hidden="true">
        <FlowProgress counts={counts} />
      </span>
      <span className={styles.summary}>{summary}</span>
    </Link>
  );
}
