import type { SegmentReport, StorageReport } from '@holdfast/contract';
import { classNames } from '../../components/class-names.js';
import table from '../../components/data/table.module.css';
import { Fold } from '../../components/fold.js';
import { VisibleText } from '../../components/text/visible-text.js';
import { formatBytes } from '../../format/number.js';
import { visibleText } from '../../format/untrusted-text.js';
import styles from './segments.module.css';
import { storageText } from './storage-text.js';

const columns = storageText.segmentColumns;

/** The log's segment files, as a bar divided by size and as a table with the newest first. */
export function Segments({ report }: { readonly report: StorageReport }) {
  const { segments, durableSeq } = report;
  return (
    <Fold title={storageText.segments} note={storageText.segmentsSize(report)}>
      <p className={styles.note}>{storageText.segmentsNote(durableSeq)}</p>
      <SegmentCells segments={segments} />
      <div className={table.frame}>
        <table className={classNames(table.table, table.figures, styles.table)} aria-label={storageText.segments}>
          <thead>
            <tr>
              <th scope="col">{columns.file}</th>
              <th scope="col" className={styles.state}>
                {columns.state}
              </th>
              <th scope="col" className={classNames(styles.commits, table.number)}>
                {columns.commits}
              </th>
              <th scope="col" className={classNames(styles.liveColumn, table.number)}>
                {columns.live}
              </th>
              <th scope="col" className={classNames(styles.bytes, table.number)}>
                {columns.bytes}
              </th>
            </tr>
          </thead>
          <tbody>
            {segments.toReversed().map((segment) => (
              <tr key={segment.number}>
                <td className={table.mono} title={visibleText(segment.file)}>
                  <VisibleText text={fileName(segment.file)} />
                </td>
                <td className={styles.state}>{storageText.segmentStates[segment.state]}</td>
                <td className={classNames(styles.commits, table.number)}>
                  {segment.firstSeq}–{segment.lastSeq}
                </td>
                <td className={classNames(styles.liveColumn, table.number, table.muted)}>
                  {segment.liveBytes === undefined ? '–' : storageText.liveShare(liveShare(segment))}
                </td>
                <td className={table.number}>{formatBytes(segment.bytes)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Fold>
  );
}

/** Each cell's width is proportional to the segment's size. The filled part is its live data. */
function SegmentCells({ segments }: Pick<StorageReport, 'segments'>) {
  return (
    <div className={styles.cells} aria-hidden="true">
      {segments.map((segment) => (
        <span
          key={segment.number}
          title={storageText.segmentCell(segment)}
          className={classNames(styles.cell, styles[segment.state])}
          style={{ flexGrow: Math.max(1, segment.bytes) }}
        >
          <span className={styles.live} style={{ width: `${(liveShare(segment) * 100).toFixed(1)}%` }} />
        </span>
      ))}
    </div>
  );
}

/** Segments count as fully live if the store does not track live bytes. */
function liveShare({ bytes, liveBytes }: SegmentReport): number {
  return liveBytes === undefined || bytes === 0 ? 1 : Math.min(1, liveBytes / bytes);
}

/** All segments share one directory, which the page already shows. */
function fileName(path: string): string {
  return path.split(/[\\/]/).at(-1) ?? path;
}
