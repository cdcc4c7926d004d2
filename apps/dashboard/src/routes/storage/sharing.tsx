import type { ProcessIdentity, SharingProcess, SharingReport, Takeover } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Banner } from '../../components/feedback/banner.js';
import { MiddleEllipsis } from '../../components/text/middle-ellipsis.js';
import { Age } from '../../components/text/relative-time.js';
import { formatCount } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';
import { visibleText } from '../../format/untrusted-text.js';
import styles from './sharing.module.css';
import { sharingText as text } from './sharing-text.js';

const { processColumns, takeoverColumns } = text;

/** The processes that share the log, and its changes of owner. Shows nothing for a process that was always alone. */
export function Sharing({ report: { processes, takeovers } }: { readonly report: SharingReport }) {
  if (processes.length < 2 && takeovers.length === 0) return null;
  return (
    <div className={styles.sharing}>
      <section>
        <h2>{text.processes}</h2>
        <p className={styles.note}>{text.processesNote}</p>
        <div className={table.frame}>
          <ProcessTable processes={processes} />
        </div>
      </section>
      {takeovers.length > 0 && (
        <section>
          <h2>{text.takeovers}</h2>
          <p className={styles.note}>{text.takeoversNote}</p>
          <div className={table.frame}>
            <TakeoverTable takeovers={takeovers} />
          </div>
        </section>
      )}
    </div>
  );
}

/** Omits the duration, because a screen reader would announce the alert again at every refresh. */
export function UnresponsiveBanner({ report }: { readonly report: SharingReport }) {
  const unresponsive = report.processes.filter(({ unresponsiveMs }) => unresponsiveMs !== undefined);
  if (unresponsive.length === 0) return null;
  return (
    <Banner tone="caution" title={visibleText(text.unresponsiveTitle(unresponsive))}>
      {text.unresponsiveDetail(unresponsive.reduce((sum, { leases }) => sum + leases, 0))}
    </Banner>
  );
}

function ProcessTable({ processes }: { readonly processes: readonly SharingProcess[] }) {
  return (
    <table className={table.table} aria-label={text.processes}>
      <thead>
        <tr>
          <th scope="col">{processColumns.process}</th>
          <th scope="col" className={styles.role}>
            {processColumns.role}
          </th>
          <th scope="col" className={classNames(styles.since, styles.optional, table.number)}>
            {processColumns.since}
          </th>
          <th scope="col" className={classNames(styles.leases, table.number)}>
            {processColumns.leases}
          </th>
        </tr>
      </thead>
      <tbody>
        {processes.map((process) => (
          <tr key={process.id} className={classNames(process.unresponsiveMs !== undefined && styles.unresponsive)}>
            <td>
              <ProcessName process={process} />
              {process.unresponsiveMs !== undefined && (
                <div className={styles.warning}>{text.unresponsive(process.unresponsiveMs)}</div>
              )}
            </td>
            <td className={process.role === 'owner' ? styles.owner : table.muted}>{text.roles[process.role]}</td>
            <td className={classNames(styles.optional, table.number)}>
              <Age atMs={process.sinceMs} />
            </td>
            <td className={table.number}>{formatCount(process.leases)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function TakeoverTable({ takeovers }: { readonly takeovers: readonly Takeover[] }) {
  return (
    <table className={table.table} aria-label={text.takeovers}>
      <thead>
        <tr>
          <th scope="col" className={styles.at}>
            {takeoverColumns.at}
          </th>
          <th scope="col">{takeoverColumns.from}</th>
          <th scope="col" className={styles.optional}>
            {takeoverColumns.to}
          </th>
          <th scope="col" className={classNames(styles.took, styles.optional, table.number)}>
            {takeoverColumns.took}
          </th>
          <th scope="col" className={styles.cause}>
            {takeoverColumns.cause}
          </th>
        </tr>
      </thead>
      <tbody>
        {takeovers.map(({ atMs, from, to, cause, tookMs }) => (
          <tr key={`${atMs} ${to.pid}`}>
            <td className={table.muted}>
              <Age atMs={atMs} /> {text.ago}
            </td>
            <td>
              <ProcessName process={from} />
            </td>
            <td className={styles.optional}>
              <ProcessName process={to} />
            </td>
            <td className={classNames(styles.optional, table.number)}>{formatDuration(tookMs)}</td>
            <td className={cause === 'crashed' ? styles.crashed : table.muted}>{text.causes[cause]}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function ProcessName({ process }: { readonly process: ProcessIdentity }) {
  const name = text.processName(process);
  return (
    <div className={table.mono} title={visibleText(name)}>
      <MiddleEllipsis text={name} />
    </div>
  );
}
