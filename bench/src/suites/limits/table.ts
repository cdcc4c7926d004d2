import { formatCount, formatRatio, formatSpread } from '../../runner/format.js';
import { markdownTable } from '../../runner/markdown-table.js';
import { median } from '../../runner/statistics.js';
import type { ClaimTimes } from './compared-steps.js';
import type { Measured } from './measure.js';
import { AT_ONCE_LIMIT, LIMITED_QUEUES, type Plan, RATE, WINDOW_MS } from './plan.js';
import type { GroupLimit } from './store-steps.js';

type Row = readonly [title: string, cell: (measured: Measured) => string | undefined, target: string];

export function limitsTable(subjects: readonly Measured[], plan: Plan): string[] {
  const blocked = `${formatCount(plan.blockedJobs)} blocked jobs`;
  const limited = `with ÷ without ${LIMITED_QUEUES} limited queues`;
  const rows: Row[] = [
    [`Claim behind ${blocked} ÷ behind none`, ({ claims }) => claims && claimRatio(claims), 'at most 2'],
    [`Claim behind ${blocked}, ms`, ({ claims }) => claims && claimTime(claims), ''],
    [
      `Share reached of ${RATE.max} starts per second`,
      ({ rate }) => rate && formatSpread(rate.map(({ reached }) => reached)),
      '0.95',
    ],
    [
      `Most starts in ${WINDOW_MS} ms at that limit`,
      ({ rate }) => rate && most(rate.map(({ mostInWindow }) => mostInWindow)),
      `at most ${RATE.max}`,
    ],
    [`Most jobs at once at a limit of ${AT_ONCE_LIMIT}`, ({ mostAtOnce }) => most(mostAtOnce), `${AT_ONCE_LIMIT}`],
    ...groupRows('concurrency', 'a concurrency limit', plan),
    ...groupRows('rate', 'a rate', plan),
    [`Plain enqueue rate ${limited}`, ({ plain }) => plain && formatSpread(plain.enqueue), '0.95'],
    [`Plain drain rate ${limited}`, ({ plain }) => plain && formatSpread(plain.drain), '0.95'],
  ];
  return markdownTable(
    ['', ...subjects.map(({ title }) => title), 'Target'],
    rows.map(([title, cell, target]) => [title, ...subjects.map((subject) => cell(subject) ?? '–'), target]),
  );
}

function groupRows(limit: GroupLimit, title: string, { activeGroups }: Plan): Row[] {
  return [
    [
      `Drain rate of ${formatCount(activeGroups)} groups with ${title} ÷ plain jobs`,
      ({ groups }) => groups && formatSpread(groups[limit].drain),
      '0.5',
    ],
    [
      `Bytes of memory per group with ${title}`,
      ({ groups }) => groups && formatSpread(groups[limit].bytes, 0),
      'at most 200',
    ],
  ];
}

function claimRatio(rounds: readonly ClaimTimes[]): string {
  return formatSpread(rounds.map(({ behindBacklogMs, behindNoneMs }) => behindBacklogMs / behindNoneMs));
}

function claimTime(rounds: readonly ClaimTimes[]): string {
  return formatRatio(median(rounds.map(({ behindBacklogMs }) => behindBacklogMs)));
}

/** A limit must hold in every round, so this is no median. */
function most(rounds: readonly number[]): string {
  return `**${Math.max(...rounds)}**`;
}
