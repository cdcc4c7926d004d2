import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { TextField } from '../../../components/controls/field.js';
import { type DisplayState, StateIcon } from '../../../components/data/state-badge.js';
import { MiddleEllipsis } from '../../../components/text/middle-ellipsis.js';
import { formatCount } from '../../../format/number.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';
import type { StateChoice } from '../jobs-view.js';
import styles from './facets.module.css';
import type { Choice, FacetModel } from './use-facets.js';

/** Three lists of this length fit beside the first screen of jobs. */
const SHORT_LIST = 7;

interface FacetListProps {
  readonly model: FacetModel;
  /** Lists all choices from the start, instead of the largest few. */
  readonly isComplete?: boolean;
  readonly onChosen?: () => void;
}

/** The choices of one facet. They are links, because each has a URL. */
export function FacetList({ model, isComplete = false, onChosen }: FacetListProps) {
  const { facet, choices, chosen } = model;
  const text = jobsText.facets[facet];
  const [isExpanded, setExpanded] = useState(isComplete);
  const [wanted, setWanted] = useState('');
  const [, navigate] = useLocation();
  // The link that reveals more takes a line too.
  const isLong = choices.length > SHORT_LIST + 1;
  const shown = !isLong ? choices : isExpanded ? matching(choices, wanted) : largest(choices, chosen);
  const chooseFirst = () => {
    const first = shown.find(({ label }) => label === wanted.trim()) ?? shown[0];
    if (first === undefined || wanted.trim() === '') return;
    navigate(model.hrefOf(first.value));
    onChosen?.();
  };
  const item = (value: string | undefined, label: string, count: number | undefined) => (
    <li key={value}>
      <Link
        href={model.hrefOf(value)}
        aria-current={value === chosen || model.combined?.values.includes(value ?? '') ? 'true' : undefined}
        className={classNames(styles.choice, count === 0 && styles.empty)}
        onClick={onChosen}
      >
        {facet === 'state' && (
          <span className={styles.icon}>{value && <StateIcon state={iconOf(value as StateChoice)} />}</span>
        )}
        <span className={styles.label} title={visibleText(label)}>
          <MiddleEllipsis text={label} />
        </span>{' '}
        {count !== undefined && <span className={styles.count}>{formatCount(count)}</span>}
      </Link>
    </li>
  );
  return (
    <>
      {isLong && isExpanded && <FindField label={text.find} text={wanted} onText={setWanted} onEnter={chooseFirst} />}
      <ul className={styles.choices}>
        {item(undefined, jobsText.facets.all, model.total)}
        {shown.map(({ value, label, count }) => item(value, label, count))}
      </ul>
      {isLong && !isComplete && (
        <button
          type="button"
          className={styles.more}
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? jobsText.facets.fewer : jobsText.facets.more(choices.length - shown.length)}
        </button>
      )}
    </>
  );
}

interface FindFieldProps {
  readonly label: string;
  readonly text: string;
  readonly onText: (text: string) => void;
  readonly onEnter: () => void;
}

/** Takes the focus, except on a touch screen, whose keyboard would cover the choices. */
function FindField({ label, text, onText, onEnter }: FindFieldProps) {
  return (
    <div className={styles.find}>
      <TextField
        autoFocus={!matchMedia('(pointer: coarse)').matches}
        label={label}
        placeholder={label}
        value={text}
        onChange={(event) => onText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
          // Otherwise the same key press would reopen the menu, whose button gets the focus.
          event.preventDefault();
          onEnter();
        }}
      />
    </div>
  );
}

function iconOf(state: StateChoice): DisplayState {
  return state === 'upcoming' ? 'scheduled' : state;
}

function matching(choices: readonly Choice[], wanted: string): readonly Choice[] {
  return choices.filter(({ label }) => label.toLowerCase().includes(wanted.trim().toLowerCase()));
}

/** The chosen one and the largest others. They keep their order, so that changing counts do not shuffle them. */
function largest(choices: readonly Choice[], chosen: string | undefined): readonly Choice[] {
  const weight = ({ value, size = 0 }: Choice) => (value === chosen ? Number.MAX_SAFE_INTEGER : size);
  const kept = choices.toSorted((one, other) => weight(other) - weight(one)).slice(0, SHORT_LIST);
  return choices.filter((choice) => kept.includes(choice));
}
