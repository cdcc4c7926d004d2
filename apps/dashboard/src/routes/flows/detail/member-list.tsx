import type { FlowMember } from '@holdfast/contract';
import { Link, useLocation, useSearch } from 'wouter';
import { PAGE_ROWS } from '../../../api/jobs.js';
import { SelectField } from '../../../components/controls/field.js';
import { displayState } from '../../../components/data/state-badge.js';
import table from '../../../components/data/table.module.css';
import { EmptyState } from '../../../components/feedback/empty-state.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { Pager } from '../../pager.js';
import { usePagination } from '../../pagination.js';
import { SearchField } from '../../search-field.js';
import { paramOf, withParams } from '../../search-params.js';
import { type CollapsedFlow, membersOf } from '../graph/collapse-flow.js';
import styles from './flow.module.css';
import { flowText as text } from './flow-text.js';
import { countByState, MEMBER_STATES } from './member-states.js';
import { MemberTable } from './member-table.js';

interface MemberListProps {
  readonly members: readonly FlowMember[];
  readonly collapsed: CollapsedFlow;
}

/** The jobs of a flow, filtered by the `node`, `state` and `q` URL parameters. The cursor is a row offset. */
export function MemberList({ members, collapsed }: MemberListProps) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const pages = usePagination();
  const hrefWith = (name: string, value?: string) =>
    `${path}${withParams(search, { [name]: value, cursor: undefined })}`;
  const inNode = membersOf(collapsed, Number(paramOf(search, 'node')), members);
  const scope = inNode.length > 0 ? inNode : members;
  const state = MEMBER_STATES.find((known) => known === paramOf(search, 'state'));
  const keyText = paramOf(search, 'q');
  const matching = scope
    .filter((member) => state === undefined || displayState(member) === state)
    .filter(({ key }) => keyText === undefined || key.toLowerCase().includes(keyText.toLowerCase()));
  const offset = Math.max(0, Math.trunc(Number(pages.cursor)) || 0);
  const rows = matching.slice(offset, offset + PAGE_ROWS);
  const next = offset + PAGE_ROWS < matching.length ? String(offset + PAGE_ROWS) : undefined;
  const counts = countByState(scope);
  return (
    <>
      <div className={styles.filters}>
        <SelectField
          label={text.stateLabel}
          value={state ?? ''}
          onChange={({ target }) => navigate(hrefWith('state', target.value))}
        >
          <option value="">{text.anyState}</option>
          {MEMBER_STATES.map((one) => (
            <option key={one} value={one}>
              {text.stateOption(one, counts.get(one) ?? 0)}
            </option>
          ))}
        </SelectField>
        <SearchField text={keyText} label={text.keyLabel} placeholder={text.keyLabel} />
        {inNode.length > 0 && (
          <p className={styles.inline}>
            <VisibleText text={text.onlyNode(text.groupName(inNode))} />
            <Link href={hrefWith('node')}>{text.showAll}</Link>
          </p>
        )}
      </div>
      <div className={table.frame}>
        {rows.length === 0 ? <EmptyState title={text.noMatch} /> : <MemberTable rows={rows} />}
      </div>
      <Pager
        pages={pages}
        rows={rows.length}
        pageRows={PAGE_ROWS}
        next={next}
        total={{ value: matching.length, relation: 'exact' }}
      />
    </>
  );
}
