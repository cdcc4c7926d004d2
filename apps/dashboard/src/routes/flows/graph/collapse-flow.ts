import type { FlowMember } from '@holdfast/contract';

/** More jobs than this with the same depth, queue and name are drawn as one node. */
const ALIKE_MAX = 6;
/** A depth with more nodes than this is drawn as one node. */
const NODES_PER_DEPTH_MAX = 12;
/** A deeper flow is drawn as `BANDS` nodes, each for a range of depths. */
const DEPTHS_MAX = 30;
const BANDS = 10;
/** The layout takes time for every depth that an edge crosses. This many crossings take a fraction of a second. */
const EDGE_LENGTH_MAX = 500;

type Member = Pick<FlowMember, 'key' | 'after' | 'queue' | 'name'>;

/** A flow reduced to a size that can be read and laid out. It has no cycles, and each member is in exactly one node. */
export interface CollapsedFlow {
  /** The members of each node, as indexes into the flow's members. Dependencies come before their dependants. */
  readonly nodes: readonly (readonly number[])[];
  /** From a dependency to its dependant, as indexes into `nodes`. */
  readonly edges: readonly (readonly [from: number, to: number])[];
}

/** Merges as few jobs as the limits above allow. Takes time in proportion to the number of jobs and edges. */
export function collapseFlow(members: readonly Member[]): CollapsedFlow {
  const dependants = dependantsOf(members);
  const depths = byDepth(dependants);
  if (depths.length <= DEPTHS_MAX) {
    const detailed = depths.map((indexes) => nodesOfDepth(indexes, members));
    for (const columns of [detailed, depths.map((indexes) => [indexes])]) {
      const flow = connect(columns.flat(), dependants);
      if (edgeLength(flow, columns) <= EDGE_LENGTH_MAX) return flow;
    }
  }
  const bandOf = (depth: number) => Math.floor((depth * BANDS) / depths.length);
  const bands = Array.from({ length: BANDS }, (_, band) => depths.filter((_, depth) => bandOf(depth) === band).flat());
  return connect(bands, dependants);
}

/** The members that a node stands for, or none if there is no such node. */
export function membersOf({ nodes }: CollapsedFlow, node: number, members: readonly FlowMember[]): FlowMember[] {
  return nodes[node]?.flatMap((index) => members[index] ?? []) ?? [];
}

function dependantsOf(members: readonly Member[]): number[][] {
  const byKey = new Map(members.map(({ key }): [string, number[]] => [key, []]));
  for (const [index, { after }] of members.entries()) for (const key of after) byKey.get(key)?.push(index);
  return [...byKey.values()];
}

/** Groups the members by the length of their longest chain of dependencies. */
function byDepth(dependants: readonly (readonly number[])[]): number[][] {
  const waitsFor = dependants.map(() => 0);
  const count = (index: number, change: number) => {
    waitsFor[index] = (waitsFor[index] ?? 0) + change;
    return waitsFor[index];
  };
  for (const index of dependants.flat()) count(index, 1);
  const depths: number[][] = [];
  let current = [...waitsFor.keys()].filter((index) => waitsFor[index] === 0);
  while (current.length > 0) {
    depths.push(current);
    current = current.flatMap((index) => dependants[index] ?? []).filter((index) => count(index, -1) === 0);
  }
  return depths;
}

function nodesOfDepth(indexes: readonly number[], members: readonly Member[]): (readonly number[])[] {
  const alike = new Map<string, number[]>();
  for (const index of indexes) {
    const kind = JSON.stringify([members[index]?.queue, members[index]?.name]);
    const group = alike.get(kind) ?? [];
    group.push(index);
    alike.set(kind, group);
  }
  const nodes = [...alike.values()].flatMap((group) =>
    group.length > ALIKE_MAX ? [group] : group.map((one) => [one]),
  );
  return nodes.length > NODES_PER_DEPTH_MAX ? [indexes] : nodes;
}

function connect(nodes: CollapsedFlow['nodes'], dependants: readonly (readonly number[])[]): CollapsedFlow {
  const nodeOf = new Map(nodes.flatMap((indexes, node) => indexes.map((index) => [index, node] as const)));
  const edges = nodes.flatMap((indexes, from) => {
    const targets = new Set(
      indexes.flatMap((index) => dependants[index] ?? []).map((index) => nodeOf.get(index) ?? from),
    );
    targets.delete(from);
    return [...targets].map((to) => [from, to] as const);
  });
  return { nodes, edges };
}

function edgeLength({ edges }: CollapsedFlow, columns: readonly CollapsedFlow['nodes'][]): number {
  const depthOf = columns.flatMap((nodes, depth) => nodes.map(() => depth));
  return edges.reduce((sum, [from, to]) => sum + (depthOf[to] ?? 0) - (depthOf[from] ?? 0), 0);
}
