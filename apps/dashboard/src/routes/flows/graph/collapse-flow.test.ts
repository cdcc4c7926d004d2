import { expect, it } from 'vitest';
import { collapseFlow } from './collapse-flow.js';
import { layOut } from './layout.js';

const job = (key: string, after: readonly string[] = [], name = 'work') => ({ key, after, name, queue: 'media' });
const times = <Item>(length: number, make: (index: number) => Item) =>
  Array.from({ length }, (_, index) => make(index));
const keys = (prefix: string, length: number) => times(length, (index) => `${prefix}${index}`);

it('keeps every job of a small flow, with dependencies first', () => {
  const diamond = [job('d', ['b', 'c']), job('b', ['__proto__']), job('c', ['__proto__']), job('__proto__')];
  expect(collapseFlow(diamond)).toEqual({
    nodes: [[3], [1], [2], [0]],
    edges: [
      [0, 1],
      [0, 2],
      [1, 3],
      [2, 3],
    ],
  });
});

it('merges a fan-out, but not the other jobs beside it', () => {
  const parts = keys('part', 9_997);
  const flow = [
    job('split'),
    job('index', ['split'], 'index'),
    ...parts.map((key) => job(key, ['split'])),
    job('join', parts),
  ];
  const { nodes, edges } = collapseFlow(flow);
  expect(nodes.map(({ length }) => length)).toEqual([1, 1, 9_997, 1]);
  expect(edges).toEqual([
    [0, 1],
    [0, 2],
    [2, 3],
  ]);
});

it.each([
  ['a chain', keys('step', 10_000).map((key, index) => job(key, index === 0 ? [] : [`step${index - 1}`])), 10],
  ['jobs with different names', keys('job', 10_000).map((key) => job(key, [], key)), 1],
  ['jobs that depend on all earlier ones', keys('job', 30).map((key, index) => job(key, keys('job', index))), 10],
  [
    'densely connected stages',
    times(20, (stage) =>
      keys(`${stage}-`, 6).map((key) => job(key, stage === 0 ? [] : keys(`${stage - 1}-`, 6))),
    ).flat(),
    20,
  ],
])('reduces %s to a few nodes, laid out from left to right', (_, members, nodeCount) => {
  const flow = collapseFlow(members);
  expect(flow.nodes).toHaveLength(nodeCount);
  expect(flow.nodes.flat().toSorted((a, b) => a - b)).toEqual([...members.keys()]);
  const { boxes } = layOut(flow);
  expect(flow.edges.filter(([from, to]) => boxes[from]!.left >= boxes[to]!.left)).toEqual([]);
});
