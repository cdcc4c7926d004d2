import styles from './checkbox-field.module.css';

interface CheckboxFieldProps {
  readonly label: string;
  readonly checked: boolean;
  readonly onChecked: (checked: boolean) => void;
}

export function CheckboxField({ label, checked, onChecked }: CheckboxFieldProps) {
  return (
    <label className={styles.checkbox}>
      <input type="checkbox" checked={checked} onChange={({ target }) => onChecked(target.checked)} />
      {label}
    </label>
  );
}
