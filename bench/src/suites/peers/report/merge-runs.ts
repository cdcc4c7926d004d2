import type { ComparisonResults, WorkloadResult } from '../results.js';

/**
 * Merges runs into one result per Node version, so that slow workloads can be measured separately. If a workload was
 * measured twice, the later run wins. The command and machine are those of the version's first run.
 */
export function mergeRuns(all: readonly ComparisonResults[]): ComparisonResults[] {
  const nodes = [...new Set(all.map(({ node }) => major(node)))];
  return nodes.map((node) => joinRuns(all.filter((results) => major(results.node) === node)));
}

function joinRuns(runs: readonly ComparisonResults[]): ComparisonResults {
  const earliestFirst = runs.toSorted((a, b) => a.at.localeCompare(b.at));
  const workloads = new Map<string, WorkloadResult>();
  for (const run of earliestFirst) for (const workload of run.workloads) workloads.set(workload.name, workload);
  const inOrder = [...new Set(runs.flatMap((run) => run.workloads.map(({ name }) => name)))];
  const [first] = runs;
  const missing = new Map(runs.flatMap((run) => run.missing.map((peer) => [peer.title, peer])));
  return {
    ...first!,
    missing: [...missing.values()],
    problems: runs.flatMap(({ problems }) => problems),
    workloads: inOrder.map((name) => workloads.get(name)!),
  };
}

export function major(node: string): string {
  return node.replace(/^v/, '').split('.')[0]!;
}
