import { escapeOuterSpace } from '../../format/untrusted-text.js';
import styles from './middle-ellipsis.module.css';
import { VisibleText } from './visible-text.js';

const END_CHARACTERS = 14;
/** Text up to this length is not split. */
const UNSPLIT_LENGTH_MAX = 20;

/**
 * One line of text that is truncated in the middle. For names that differ only at the end, such as workers on one host.
 */
export function MiddleEllipsis({ text }: { readonly text: string }) {
  const name = escapeOuterSpace(text);
  const characters = [...name];
  if (characters.length <= UNSPLIT_LENGTH_MAX) return <VisibleText text={name} />;
  return (
    <span className={styles.line}>
      <span className={styles.start}>
        <VisibleText text={characters.slice(0, -END_CHARACTERS).join('')} />
      </span>
      <span className={styles.end}>
        <VisibleText text={characters.slice(-END_CHARACTERS).join('')} />
      </span>
    </span>
  );
}
