import type { FlowMember } from '@holdfast/contract';
import { useId, useMemo } from 'react';
import { ScrollRegion } from '../../../components/scroll-region.js';
import { flowText as text } from '../detail/flow-text.js';
import { type CollapsedFlow, membersOf } from './collapse-flow.js';
import styles from './flow-graph.module.css';
import { GraphNode } from './graph-node.js';
import { layOut } from './layout.js';

interface FlowGraphProps {
  readonly members: readonly FlowMember[];
  /** Must keep its identity while states change, so that the layout is computed once. */
  readonly collapsed: CollapsedFlow;
}

/** Draws the nodes as links over an image of the edges. The table view gives the edges in words. */
export default function FlowGraph({ members, collapsed }: FlowGraphProps) {
  const { width, height, boxes, paths } = useMemo(() => layOut(collapsed), [collapsed]);
  const arrowId = useId();
  return (
    <ScrollRegion className={styles.viewport} label={text.graph}>
      <div className={styles.canvas} style={{ width, height }}>
        <svg className={styles.edges} width={width} height={height} aria-hidden="true">
          <marker id={arrowId} markerWidth={6} markerHeight={6} refX={6} refY={3} markerUnits="userSpaceOnUse">
            <path d="M0 0 6 3 0 6z" />
          </marker>
          {paths.map((path) => (
            <path key={path} d={path} markerEnd={`url(#${arrowId})`} />
          ))}
        </svg>
        <ul>
          {boxes.map((box, node) => (
            <GraphNode
              key={`${box.left} ${box.top}`}
              node={node}
              box={box}
              members={membersOf(collapsed, node, members)}
            />
          ))}
        </ul>
      </div>
    </ScrollRegion>
  );
}
