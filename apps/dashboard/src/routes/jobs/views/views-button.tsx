import { type FormEvent, useState } from 'react';
import { Link } from 'wouter';
import { Button } from '../../../components/controls/button.js';
import { Icon } from '../../../components/icon.js';
import { PopoverButton } from '../../../components/overlays/popover-button.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';
import type { JobsView } from '../jobs-view.js';
import { deleteView, type SavedView, saveView, searchToSave, useSavedViews, VIEW_NAME_MAX } from './saved-views.js';
import styles from './views-button.module.css';

/** Lists and saves named filters. Each view is an ordinary link that can be copied and shared. */
export function ViewsButton({ view }: { readonly view: JobsView }) {
  const views = useSavedViews();
  const search = searchToSave(view);
  const current = views.find((saved) => saved.search === search);
  // Outlives the popover, which a click outside closes.
  const [name, setName] = useState('');
  return (
    <PopoverButton
      label={current === undefined ? jobsText.views : visibleText(current.name)}
      title={jobsText.viewsTitle}
    >
      {(close) => (
        <>
          {views.length === 0 ? (
            <p className={styles.none}>{jobsText.noViews}</p>
          ) : (
            <ul className={styles.list}>
              {views.map((saved) => (
                <ViewLine key={saved.name} saved={saved} current={saved === current} onOpen={close} />
              ))}
            </ul>
          )}
          {current === undefined && search !== '' && (
            <SaveForm search={search} name={name} onName={setName} onSaved={close} />
          )}
        </>
      )}
    </PopoverButton>
  );
}

interface ViewLineProps {
  readonly saved: SavedView;
  readonly current: boolean;
  readonly onOpen: () => void;
}

function ViewLine({ saved, current, onOpen }: ViewLineProps) {
  return (
    <li className={styles.line}>
      <Link href={`/jobs${saved.search}`} aria-current={current ? 'true' : undefined} onClick={onOpen}>
        <VisibleText text={saved.name} />
      </Link>
      <Button
        variant="quiet"
        size="small"
        square
        aria-label={jobsText.deleteView(visibleText(saved.name))}
        onClick={() => deleteView(saved.name)}
      >
        <Icon name="close" size={12} />
      </Button>
    </li>
  );
}

interface SaveFormProps {
  readonly search: string;
  readonly name: string;
  readonly onName: (name: string) => void;
  readonly onSaved: () => void;
}

function SaveForm({ search, name, onName, onSaved }: SaveFormProps) {
  const save = (event: FormEvent) => {
    event.preventDefault();
    if (name.trim() === '') return;
    saveView(name.trim(), search);
    onName('');
    onSaved();
  };
  return (
    <form className={styles.form} onSubmit={save}>
      <label className={styles.field}>
        <span>{jobsText.saveView}</span>
        <input
          value={name}
          maxLength={VIEW_NAME_MAX}
          autoComplete="off"
          onChange={(event) => onName(event.target.value)}
        />
      </label>
      <Button type="submit" size="small" disabled={name.trim() === ''}>
        {jobsText.save}
      </Button>
    </form>
  );
}
