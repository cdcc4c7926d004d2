import type { JobFilter, JobsResponse, PayloadValue } from '@holdfast/contract';
import { VisibleText } from '../../../components/text/visible-text.js';
import { formatBytes } from '../../../format/number.js';
import { visibleText } from '../../../format/untrusted-text.js';
import styles from './job-table.module.css';

type Row = JobsResponse['rows'][number];

/** A line has space for only a few values, so those that are the same in all listed jobs go last. */
export function withDistinctValuesFirst(rows: readonly Row[]): Row[] {
  const all = rows.flatMap(({ payloadValues = [] }) => payloadValues);
  const lastTexts = new Map(all.map(({ path, text }) => [path, text]));
  const varying = new Set(all.filter(({ path, text }) => lastTexts.get(path) !== text).map(({ path }) => path));
  const rank = ({ path, isMatch }: PayloadValue) => (isMatch || varying.has(path) ? 0 : 1);
  return rows.map((row) => ({ ...row, payloadValues: row.payloadValues?.toSorted((a, b) => rank(a) - rank(b)) ?? [] }));
}

/** The payload's values, each after the last name of its path. */
export function PayloadSummary({ row, filter }: { readonly row: Row; readonly filter: JobFilter | undefined }) {
  const { payloadValues = [], payloadPreview = formatBytes(row.payloadBytes) } = row;
  return (
    <span className={styles.payload} title={visibleText(payloadPreview)}>
      {payloadValues.length === 0 && <span className={styles.key}>{visibleText(payloadPreview)}</span>}
      {payloadValues.map(({ path, text, isMatch }, index) => {
        const key = path.split('.').findLast((part) => /\D/.test(part));
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: paths can repeat, and the items have no state.
          <span key={index} className={styles.value}>
            {key !== undefined && <bdi className={styles.key}>{visibleText(key)}&nbsp;</bdi>}
            <MarkedText text={text || '""'} wanted={isMatch && (filter?.text ?? text)} />{' '}
          </span>
        );
      })}
    </span>
  );
}

/** Untrusted text in which the first occurrence of `wanted` is highlighted, ignoring case. */
export function MarkedText({ text, wanted }: { readonly text: string; readonly wanted: string | undefined }) {
  const match = wanted && new RegExp(wanted.normalize().replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'iu').exec(text);
  if (!match) return <VisibleText text={text} />;
  return (
    <bdi>
      {visibleText(text.slice(0, match.index))}
      <mark>{visibleText(match[0])}</mark>
      {visibleText(text.slice(match.index + match[0].length))}
    </bdi>
  );
}
