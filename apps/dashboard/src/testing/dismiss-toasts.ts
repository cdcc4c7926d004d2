import { fireEvent, screen } from '@testing-library/react';

export function dismissToasts(): void {
  for (const button of screen.queryAllByRole('button', { name: 'Dismiss' })) fireEvent.click(button);
}
