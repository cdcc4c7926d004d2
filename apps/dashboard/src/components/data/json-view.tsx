import { type ReactNode, useMemo, useState } from 'react';
import type { JsonEntry, JsonNode } from '../../format/json-tree.js';
import { classNames } from '../class-names.js';
import { Icon } from '../icon.js';
import { VisibleText } from '../text/visible-text.js';
import styles from './json-view.module.css';

/** How many children of an object or array are shown at first, and how many each "Show more" adds. */
const CHILDREN_STEP = 100;
/** Objects and arrays nested deeper than this start collapsed. */
const OPEN_DEPTH = 3;
/** Limits the total number of children that start expanded, so that a large payload renders quickly. */
const OPEN_CHILDREN_MAX = 500;

/** A nested object or array of scalars takes one line if its keys and values have at most this many characters. */
const INLINE_LENGTH_MAX = 60;

export interface JsonViewText {
  readonly collapse: string;
  readonly expand: string;
  readonly more: (hidden: number) => string;
  readonly items: (count: number) => string;
  readonly keys: (count: number) => string;
}

interface JsonViewProps {
  readonly node: JsonNode;
  readonly text: JsonViewText;
}

/** Renders JSON as a collapsible tree. Literals appear exactly as in the source text. */
export function JsonView({ node, text }: JsonViewProps) {
  const open = useMemo(() => initiallyOpen(node), [node]);
  return <Node node={node} text={text} open={open} isRoot />;
}

/** Chooses the nodes that start expanded, breadth first, within the depth and size limits. */
function initiallyOpen(root: JsonNode): ReadonlySet<JsonNode> {
  const open = new Set<JsonNode>();
  let level: readonly JsonNode[] = [root];
  let children = 0;
  for (let depth = 0; depth < OPEN_DEPTH; depth++) {
    const next: JsonNode[] = [];
    for (const node of level) {
      if (!isContainer(node)) continue;
      const shown = childrenOf(node).slice(0, CHILDREN_STEP);
      if (children + shown.length > OPEN_CHILDREN_MAX) continue;
      children += shown.length;
      open.add(node);
      next.push(...shown.map(({ value }) => value));
    }
    level = next;
  }
  return open;
}

interface NodeProps extends JsonViewProps {
  readonly open: ReadonlySet<JsonNode>;
  readonly name?: string;
  readonly last?: boolean;
  readonly isRoot?: boolean;
}

function Node({ node, text, open, name, last = true, isRoot = false }: NodeProps) {
  const label = name === undefined ? null : <Key name={name} />;
  const comma = last ? '' : ',';
  if (isContainer(node) && !(open.has(node) && !isRoot && fitsOneLine(node))) {
    return <Container node={node} text={text} open={open} label={label} comma={comma} />;
  }
  return (
    <div className={styles.line}>
      {label}
      <InlineValue node={node} />
      {comma}
    </div>
  );
}

function fitsOneLine(node: JsonContainer): boolean {
  const children = childrenOf(node);
  let length = 0;
  for (const { key = '', value } of children) {
    if (isContainer(value)) return false;
    length += key.length + value.literal.length;
  }
  return children.length > 0 && length <= INLINE_LENGTH_MAX;
}

function InlineValue({ node }: { readonly node: JsonNode }) {
  if (!isContainer(node)) {
    return (
      <span className={styles[node.kind]}>
        <VisibleText text={node.literal} />
      </span>
    );
  }
  const children = childrenOf(node);
  const [start, end] = node.kind === 'object' ? ['{ ', ' }'] : ['[', ']'];
  return (
    <>
      {start}
      {children.map(({ key, value }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: JSON keys can be duplicated.
        <span key={index} className={styles.member}>
          {key !== undefined && <Key name={key} />}
          <InlineValue node={value} />
          {index < children.length - 1 ? ', ' : end}
        </span>
      ))}
    </>
  );
}

function Key({ name }: { readonly name: string }) {
  return (
    <>
      <span className={styles.key}>
        <VisibleText text={name} />
      </span>
      {': '}
    </>
  );
}

type JsonContainer = Extract<JsonNode, { readonly kind: 'object' | 'array' }>;

interface ContainerProps {
  readonly node: JsonContainer;
  readonly text: JsonViewText;
  readonly open: ReadonlySet<JsonNode>;
  readonly label: ReactNode;
  readonly comma: string;
}

function Container({ node, text, open: initialOpen, label, comma }: ContainerProps) {
  const [open, setOpen] = useState(initialOpen.has(node));
  const [shown, setShown] = useState(CHILDREN_STEP);
  const children = childrenOf(node);
  const [start, end] = node.kind === 'object' ? ['{', '}'] : ['[', ']'];
  if (children.length === 0) return <Empty label={label} brackets={`${start}${end}${comma}`} />;
  const hidden = children.length - shown;
  const size = node.kind === 'object' ? text.keys(children.length) : text.items(children.length);
  return (
    <div>
      <div className={styles.line}>
        <ToggleButton open={open} label={open ? text.collapse : text.expand} onToggle={() => setOpen(!open)} />
        {label}
        {open ? start : `${start}…${end}${comma}`}
        {!open && <span className={styles.size}> {size}</span>}
      </div>
      {open && (
        <>
          <div className={styles.children}>
            {children.slice(0, shown).map((child, index) => (
              <Node
                // biome-ignore lint/suspicious/noArrayIndexKey: JSON keys can be duplicated.
                key={index}
                node={child.value}
                text={text}
                open={initialOpen}
                {...(child.key === undefined ? {} : { name: child.key })}
                last={index === children.length - 1}
              />
            ))}
            {hidden > 0 && (
              <button type="button" className={styles.more} onClick={() => setShown(shown + CHILDREN_STEP)}>
                {text.more(hidden)}
              </button>
            )}
          </div>
          <div className={styles.line}>{`${end}${comma}`}</div>
        </>
      )}
    </div>
  );
}

function Empty({ label, brackets }: { readonly label: ReactNode; readonly brackets: string }) {
  return (
    <div className={styles.line}>
      {label}
      {brackets}
    </div>
  );
}

function isContainer(node: JsonNode): node is JsonContainer {
  return node.kind === 'object' || node.kind === 'array';
}

function childrenOf(node: JsonContainer): readonly { readonly key?: string; readonly value: JsonNode }[] {
  return node.kind === 'object'
    ? (node.entries satisfies readonly JsonEntry[])
    : node.items.map((value) => ({ value }));
}

function ToggleButton({ open, label, onToggle }: { open: boolean; label: string; onToggle: () => void }) {
  return (
    <button
      type="button"
      aria-expanded={open}
      aria-label={label}
      className={classNames(styles.chevron, !open && styles.collapsed)}
      onClick={onToggle}
    >
      <Icon name="down" size={10} />
    </button>
  );
}
