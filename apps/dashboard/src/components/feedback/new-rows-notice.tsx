import styles from './new-rows-notice.module.css';

interface NewRowsNoticeProps {
  readonly label: string;
  readonly onShow: () => void;
}

/** A button that reveals the rows that arrived while a list was frozen. It floats, so it causes no layout shift. */
export function NewRowsNotice({ label, onShow }: NewRowsNoticeProps) {
  return (
    <div className={styles.newer}>
      <button type="button" className={styles.pill} onClick={onShow}>
        {label}
      </button>
    </div>
  );
}
