import { VisibleText } from '../../../components/text/visible-text.js';
import styles from './errors.module.css';

/** The sentences about an error's fields, such as its step and its code. */
export function ErrorDetails({ texts }: { readonly texts: readonly string[] }) {
  if (texts.length === 0) return null;
  return (
    <p className={styles.details}>
      <VisibleText text={texts.join(' ')} />
    </p>
  );
}
