import type { FlowDetail, FlowMember } from '@holdfast/contract';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { CopyButton } from '../../../components/controls/copy-button.js';
import { displayState, StateBadge } from '../../../components/data/state-badge.js';
import table from '../../../components/data/table.module.css';
import { Banner } from '../../../components/feedback/banner.js';
import { TwoLineText } from '../../../components/text/two-line-text.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { escapeOuterSpace, visibleText } from '../../../format/untrusted-text.js';
import { FailingJobNote } from '../../job-detail/failing-job.js';
import { Property, Timestamp } from '../../job-detail/job-properties.js';
import { useOpenJob } from '../../job-detail/open-job.js';
import { withParams } from '../../search-params.js';
import { FlowBadge } from '../flow-badge.js';
import { FlowProgress, progressInWords } from '../flow-progress.js';
import styles from './flow.module.css';
import { flowText as text } from './flow-text.js';
import { isRootFailure, type ShownFlow } from './member-states.js';

/** Names the first job at which a failure began, which may be hard to find in a large flow. */
export function FailureBanner({ members }: { readonly members: readonly FlowMember[] }) {
  const { hrefOf } = useOpenJob();
  const [first, ...others] = members.filter(isRootFailure);
  if (first === undefined) return null;
  return (
    <Banner tone="danger" title={text.failed(visibleText(first.key), others.length)}>
      {first.error !== undefined && <TwoLineText text={`${first.error.class}: ${first.error.message}`} />}
      <Link href={hrefOf(first.jobId)} className={styles.bannerLink}>
        {text.openJob}
      </Link>
    </Banner>
  );
}

export function FailingJobBanner({ flow: { kind, failing } }: { readonly flow: ShownFlow }) {
  if (failing === undefined) return null;
  return (
    <Banner tone="caution" title={text.waitsForFailingJob(kind)}>
      <FailingJobNote job={failing} />
    </Banner>
  );
}

export function FlowSummary({ flow }: { readonly flow: ShownFlow }) {
  const times = [
    [text.created, flow.createdAtMs],
    [text.ended, flow.endedAtMs],
    [text.keptUntil, flow.keptUntilMs],
  ] as const;
  return (
    <section className={classNames(table.frame, styles.summary)} aria-label={text.summary}>
      <p className={styles.progress}>
        <FlowBadge flow={flow} /> {progressInWords(flow.counts)}
        {flow.retrying !== undefined && (
          <>
            {', '}
            <Link
              href={`/jobs${withParams('', { state: 'retrying', q: `flow:${flow.id}` })}`}
              className={styles.textLink}
            >
              {text.retrying(flow.retrying)}
            </Link>
          </>
        )}
      </p>
      <FlowProgress counts={flow.counts} />
      <dl className={styles.properties}>
        <Property label={text.id}>
          <span className={styles.inline}>
            <code>
              <VisibleText text={flow.id} />
            </code>
            <CopyButton text={flow.id} label={text.copyId} copiedLabel={text.copied} />
          </span>
        </Property>
        {times.map(
          ([label, atMs]) =>
            atMs !== undefined && (
              <Property key={label} label={label}>
                <Timestamp atMs={atMs} />
              </Property>
            ),
        )}
        {flow.kind === 'batch' && <BatchProperties batch={flow} />}
      </dl>
    </section>
  );
}

function BatchProperties({ batch: { id, members, queues = [], sealByMs } }: { readonly batch: FlowDetail }) {
  const { hrefOf } = useOpenJob();
  const [callback] = members;
  return (
    <>
      {callback !== undefined && (
        <Property label={text.callback}>
          <span className={styles.inline} data-row={callback.jobId}>
            <Link href={hrefOf(callback.jobId)} data-row-target="">
              <VisibleText text={callback.name} />
            </Link>
            <StateBadge state={displayState(callback)} />
          </span>
        </Property>
      )}
      {queues.length > 0 && (
        <Property label={text.queues}>
          <span className={styles.inline}>
            {queues.map((queue) => (
              <Link key={queue} href={`/jobs${withParams('', { queue, q: `flow:${id}` })}`}>
                <VisibleText text={escapeOuterSpace(queue)} />
              </Link>
            ))}
          </span>
        </Property>
      )}
      {sealByMs !== undefined && (
        <Property label={text.sealBy} note={text.sealByNote}>
          <Timestamp atMs={sealByMs} />
        </Property>
      )}
    </>
  );
}
