import type { JobError } from '@holdfast/contract';
import { VisibleText } from '../../../components/text/visible-text.js';
import styles from './errors.module.css';

export function ErrorMessage({ error }: { readonly error: JobError }) {
  return (
    <p className={styles.message}>
      <span className={styles.class}>
        <VisibleText text={error.class} />
      </span>{' '}
      <VisibleText text={error.message} lines />
    </p>
  );
}
