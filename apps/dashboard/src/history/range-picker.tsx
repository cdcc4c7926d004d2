import { classNames } from '../components/class-names.js';
import { Banner } from '../components/feedback/banner.js';
import { VisibleText } from '../components/text/visible-text.js';
import { historyText } from './history-text.js';
import styles from './range-picker.module.css';
import { describeRange, isZoomed, PRESETS } from './time-range.js';
import { useHistory } from './use-history.js';
import { useTimeRange } from './use-time-range.js';

export function RangePicker() {
  const { range, setRange } = useTimeRange();
  return (
    <fieldset className={styles.ranges}>
      <legend>{historyText.range}</legend>
      {[...(isZoomed(range) ? [range] : []), ...PRESETS].map((option) => (
        <label key={describeRange(option)} className={classNames(styles.range, isZoomed(option) && styles.zoomed)}>
          <input type="radio" name="range" checked={option === range} onChange={() => setRange(option)} />
          {isZoomed(option) ? describeRange(option) : option.label}
        </label>
      ))}
    </fieldset>
  );
}

/** Explains why the page cannot show the range that the URL asks for. */
export function RangeNotice({ queue }: { readonly queue?: string }) {
  const { problem } = useTimeRange();
  const isOff = useHistory(queue).data?.recording === false;
  return (
    <>
      {problem !== undefined && (
        <Banner tone="caution" title={historyText.invalidRange}>
          <VisibleText text={problem} />
        </Banner>
      )}
      {isOff && <p className={styles.notice}>{historyText.off}</p>}
    </>
  );
}
