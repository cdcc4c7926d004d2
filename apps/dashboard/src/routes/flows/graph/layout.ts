import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel, type Point } from '@dagrejs/dagre';
import type { CollapsedFlow } from './collapse-flow.js';

const NODE_WIDTH = 228;
const JOB_HEIGHT = 64;
const GROUP_HEIGHT = 96;

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** All values are in pixels. `boxes` and `paths` are in the order of the flow's nodes and edges. */
export interface FlowLayout {
  readonly width: number;
  readonly height: number;
  readonly boxes: readonly Box[];
  /** SVG path data. */
  readonly paths: readonly string[];
}

/** Places dependencies to the left of their dependants. */
export function layOut({ nodes, edges }: CollapsedFlow): FlowLayout {
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  graph.setGraph({ rankdir: 'LR', nodesep: 16, edgesep: 8, ranksep: 44, marginx: 20, marginy: 20 });
  for (const [node, { length }] of nodes.entries()) {
    graph.setNode(String(node), { width: NODE_WIDTH, height: length === 1 ? JOB_HEIGHT : GROUP_HEIGHT });
  }
  for (const [from, to] of edges) graph.setEdge(String(from), String(to), {});
  layout(graph);
  const placed = (node: number) => ({ x: 0, y: 0, ...graph.node(String(node)) });
  const boxes = nodes.map((_, node) => {
    const { x, y, width, height } = placed(node);
    return { left: x - width / 2, top: y - height / 2, width, height };
  });
  const paths = edges.map(([from, to]) => {
    // Dagre returns a point in each gap between columns, and between them one in each column that the edge crosses.
    const crossings = graph
      .edge(String(from), String(to))
      .points?.slice(1, -1)
      .filter((_, index) => index % 2 === 1);
    return pathThrough(placed(from), [...(crossings ?? []), placed(to)]);
  });
  const { width = 0, height = 0 } = graph.graph();
  return { width, height, boxes, paths };
}

/** The path curves only in the gaps between columns, so it never passes behind a node. */
function pathThrough(start: Point, centres: readonly Point[]): string {
  let previous = start;
  const segments = centres.map((centre, index) => {
    const middle = (previous.x + centre.x) / 2;
    const curve = `C${middle} ${previous.y} ${middle} ${centre.y} ${centre.x - NODE_WIDTH / 2} ${centre.y}`;
    previous = centre;
    return index === centres.length - 1 ? curve : `${curve}h${NODE_WIDTH}`;
  });
  return `M${start.x + NODE_WIDTH / 2} ${start.y}${segments.join('')}`;
}
