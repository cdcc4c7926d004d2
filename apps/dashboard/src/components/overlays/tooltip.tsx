import { Tooltip as Radix } from 'radix-ui';
import { type ReactElement, useState } from 'react';
import styles from './tooltip.module.css';

export function TooltipProvider({ children }: { readonly children: ReactElement }) {
  return <Radix.Provider delayDuration={300}>{children}</Radix.Provider>;
}

interface TooltipProps {
  /** `undefined` disables the tooltip without remounting the child, which keeps its focus. */
  readonly text: string | undefined;
  readonly children: ReactElement;
}

/** Opens on hover and focus. Rendered next to its trigger in the DOM, not in a portal. */
export function Tooltip({ text, children }: TooltipProps) {
  const [open, setOpen] = useState(false);
  return (
    <Radix.Root open={open && text !== undefined} onOpenChange={setOpen}>
      <Radix.Trigger asChild>{children}</Radix.Trigger>
      <Radix.Content className={styles.content} side="bottom" sideOffset={6} collisionPadding={8}>
        {text}
      </Radix.Content>
    </Radix.Root>
  );
}
