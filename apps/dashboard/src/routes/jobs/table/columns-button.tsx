import { Button } from '../../../components/controls/button.js';
import { PopoverButton } from '../../../components/overlays/popover-button.js';
import { useSetting } from '../../../settings/stored-setting.js';
import { jobsText } from '../jobs-text.js';
import styles from './columns-button.module.css';
import { jobColumnsSetting, OPTIONAL_COLUMNS, resetJobColumns, toggleJobColumn } from './job-columns.js';

/** Chooses the visible columns for all job lists. */
export function ColumnsButton() {
  const chosen = useSetting(jobColumnsSetting);
  return (
    <PopoverButton label={jobsText.columnsButton} title={jobsText.columnsTitle}>
      {() => (
        <>
          <ul className={styles.list}>
            {OPTIONAL_COLUMNS.map((column) => (
              <li key={column}>
                <label className={styles.choice}>
                  <input type="checkbox" checked={chosen.includes(column)} onChange={() => toggleJobColumn(column)} />
                  {jobsText.columns[column]}
                </label>
              </li>
            ))}
          </ul>
          <Button variant="quiet" size="small" onClick={resetJobColumns}>
            {jobsText.resetColumns}
          </Button>
        </>
      )}
    </PopoverButton>
  );
}
