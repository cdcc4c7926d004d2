import { useEffect, useState } from 'react';
import { Icon } from '../icon.js';
import { Button } from './button.js';
import styles from './copy-button.module.css';

interface CopyButtonProps {
  readonly text: string;
  readonly label: string;
  readonly copiedLabel: string;
  /** Text to show beside the icon. */
  readonly caption?: string;
}

export function CopyButton({ text, label, copiedLabel, caption }: CopyButtonProps) {
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    if (!copied) return undefined;
    const timer = setTimeout(() => setCopied(false), 2_000);
    return () => clearTimeout(timer);
  }, [copied]);
  return (
    <>
      <Button
        variant="quiet"
        size="small"
        square={caption === undefined}
        aria-label={label}
        title={label}
        onClick={async () => setCopied(await copyText(text))}
      >
        <Icon name={copied ? 'completed' : 'copy'} size={14} />
        {caption}
      </Button>
      <span role="status" className={styles.visuallyHidden}>
        {copied ? copiedLabel : ''}
      </span>
    </>
  );
}

/** Falls back to `execCommand`: the Clipboard API needs HTTPS, and internal dashboards often use plain HTTP. */
async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const field = document.createElement('textarea');
    field.value = text;
    field.setAttribute('readonly', '');
    (document.activeElement?.closest('[role="dialog"]') ?? document.body).append(field);
    field.select();
    const copied = document.execCommand('copy');
    field.remove();
    return copied;
  }
}
