import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { JobOutput } from './job-output.js';

afterEach(cleanup);

it('says why the values are hidden, and offers nothing to copy', () => {
  const { container } = render(<JobOutput stream={{ count: 1204, incomplete: true }} />);
  expect(container.textContent).toMatch(/1,204 values.*incomplete.*hidden, because the option “redact”/);
  expect(screen.queryByRole('button')).toBeNull();
});
