import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { Sparkline } from './sparkline.js';

afterEach(cleanup);

it.each([
  ['a single value as a dot on the right', [3], 'M99.0,1.5h0'],
  ['several values as a line', [0, 2], 'M1.0,18.5L99.0,1.5'],
  ['no line across a gap', [0, 2, null, 2, 0], 'M1.0,18.5L25.5,1.5M74.5,1.5L99.0,18.5'],
  ['nothing without values', [null, null], ''],
])('draws %s', (_, values, expected) => {
  const { container } = render(
    <Sparkline width={100} height={20} label="a line" series={[{ tone: 'accent', values }]} />,
  );
  expect([...container.querySelectorAll('path')].map((path) => path.getAttribute('d')).join('')).toBe(expected);
});
