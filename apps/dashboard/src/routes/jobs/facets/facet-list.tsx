import { useState } from 'react';
import { Link } from 'wouter';
import { classNames } from '../../../components/class-names.js';
import { TextField } from '../../../components/controls/field.js';
import { StateIcon } from '../../../components/data/state-badge.js';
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
  // The link that reveals more takes a line too.
  const isLong = choices.length > SHORT_LIST + 1;
  const shown = !isLong ? choices : isExpanded ? matching(choices, wanted) : largest(choices, chosen);
  const item = (value: string | undefined, label: string, count: number | undefined) => (
    <li key={value}>
      <Link
        href={model.hrefOf(value)}
        aria-current={value === chosen ? 'true' : undefined}
        className={classNames(styles.choice, count === 0 && styles.empty)}
        onClick={onChosen}
      >
        {facet === 'state' && (
          <span className={styles.icon}>{value && <StateIcon state={value as StateChoice} />}</span>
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
      {isLong && isExpanded && (
        <div className={styles.find}>
          <TextField
            label={text.find}
            placeholder={text.find}
            value={wanted}
            onChange={(event) => setWanted(event.target.value)}
          />
        </div>
      )}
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

function matching(choices: readonly Choice[], wanted: string): readonly Choice[] {
  return choices.filter(({ label }) => label.toLowerCase().includes(wanted.trim().toLowerCase()));
}

/** The chosen one and the largest others. They keep their order, so that changing counts do not shuffle them. */
function largest(choices: readonly Choice[], chosen: string | undefined): readonly Choice[] {
  const weight = ({ value, count = 0 }: Choice) => (value === chosen ? Number.MAX_SAFE_INTEGER : count);
  const kept = choices.toSorted((one, other) => weight(other) - weight(one)).slice(0, SHORT_LIST);
  return choices.filter((choice) => kept.includes(choice));
}
