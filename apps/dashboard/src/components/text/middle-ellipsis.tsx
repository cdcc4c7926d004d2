import styles from './middle-ellipsis.module.css';
import { VisibleText } from './visible-text.js';

const END_CHARACTERS = 14;
/** Text up to this length is not split. */
const WHOLE_CHARACTERS = 20;

/**
 * One line of text that is truncated in the middle. For names that differ only at the end, such as workers on one host.
 */
export function EndText({ text }: { readonly text: string }) {
  const characters = [...text];
  if (characters.length <= WHOLE_CHARACTERS) return <VisibleText text={text} />;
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
