import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { Sparkline } from './sparkline.js';

afterEach(cleanup);

/** Returns the polylines that are visible. Browsers draw nothing for a polyline with a single point. */
function drawn(values: readonly number[], slots?: number): string[] {
  const { container } = render(
    <Sparkline
      width={100}
      height={20}
      label="a line"
      series={[{ tone: 'accent', values }]}
      {...(slots === undefined ? {} : { slots })}
    />,
  );
  const points = [...container.querySelectorAll('polyline')].map((line) => line.getAttribute('points') ?? '');
  return points.filter((text) => text.split(' ').length > 1 && !text.startsWith(' '));
}

it('draws a single value as a dot on the right, with or without slots', () => {
  expect(drawn([3])).toEqual(['99.0,1.5 99.0,1.5']);
  expect(drawn([3], 10)).toEqual(['99.0,1.5 99.0,1.5']);
});

it('draws several values as a line, and marks the latest if slots is set', () => {
  expect(drawn([0, 2])).toEqual(['1.0,18.5 99.0,1.5']);
  expect(drawn([0, 2], 3)).toEqual(['50.0,18.5 99.0,1.5', '99.0,1.5 99.0,1.5']);
});

it('draws nothing without values', () => {
  expect(drawn([])).toEqual([]);
  expect(drawn([], 10)).toEqual([]);
});
