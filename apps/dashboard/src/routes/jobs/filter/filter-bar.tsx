import { type KeyboardEvent, type Ref, useEffect, useRef, useState } from 'react';
import { classNames } from '../../../components/class-names.js';
import { Button } from '../../../components/controls/button.js';
import { type Listbox, useListbox } from '../../../components/controls/use-listbox.js';
import { Icon } from '../../../components/icon.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';
import type { KnownNames } from '../jobs-view.js';
import { type Completion, completionsOf } from './completions.js';
import styles from './filter-bar.module.css';
import { splitUnfinished, type TypedFilter } from './unfinished-term.js';

const TYPING_MS = 450;

interface FilterBarProps {
  readonly text: string;
  readonly known: KnownNames;
  /** Why `text` was rejected. */
  readonly problem: string | undefined;
  /** Describes how the server interpreted `text`. */
  readonly summary: string;
  readonly onText: (text: string) => void;
  readonly ref: Ref<HTMLInputElement>;
}

export function FilterBar({ text, known, problem, summary, onText, ref }: FilterBarProps) {
  const { typed, setTyped, apply, finished, unfinished } = useDebouncedText(text, known, onText);
  const [open, setOpen] = useState(false);
  const completions = open ? completionsOf(typed, known) : [];
  const accept = ({ fullText }: Pick<Completion, 'fullText'>) => {
    setTyped(fullText);
    if (/(^| )$/.test(fullText)) apply(fullText);
  };
  const choices = completions.map(({ insert }) => insert).join(' ');
  const list = useListbox(completions.length, choices, -1, (index) => {
    const chosen = completions[index];
    if (chosen !== undefined) accept(chosen);
  });
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (list.onKey(event)) return;
    if (event.key === 'Enter') apply(typed);
    if (event.key === 'Enter' || event.key === 'Escape') setOpen(false);
    if (event.key === 'Escape' && completions.length === 0) event.currentTarget.blur();
  };
  const note = unfinished === undefined ? summary : jobsText.notApplied(unfinished.source);
  return (
    <div className={styles.bar}>
      <Icon name="search" size={14} />
      <input
        ref={ref}
        {...list.field}
        className={styles.input}
        aria-label={jobsText.filter}
        aria-invalid={problem !== undefined}
        autoComplete="off"
        spellCheck={false}
        placeholder={jobsText.filterPlaceholder}
        value={typed}
        onFocus={() => setOpen(true)}
        onBlur={() => {
          setOpen(false);
          apply(unfinished?.hasValue ? typed : finished);
        }}
        onChange={(event) => {
          setOpen(true);
          setTyped(event.target.value);
        }}
        onKeyDown={onKeyDown}
      />
      {typed !== '' && <ClearButton onClear={() => accept({ fullText: '' })} />}
      <Completions list={list} completions={completions} onAccept={accept} />
      <p role="status" className={styles.problem}>
        {visibleText(problem ?? '')}
      </p>
      {note !== '' && <p className={styles.summary}>{visibleText(note)}</p>}
    </div>
  );
}

/**
 * Applies the text after a pause in typing, even if it is invalid, so that the list always matches the input. Only an
 * unfinished last term is held back.
 */
function useDebouncedText(text: string, known: KnownNames, onText: (text: string) => void) {
  const [typed, setTyped] = useState(text);
  const applied = useRef(text);
  useEffect(() => {
    // Only navigation replaces the text, never the user's own typing.
    if (text !== applied.current) setTyped(text);
    applied.current = text;
  }, [text]);
  const apply = (next: string) => {
    applied.current = next.trim();
    if (applied.current !== text) onText(applied.current);
  };
  const { finished, unfinished }: TypedFilter =
    typed.trim() === text.trim() ? { finished: text } : splitUnfinished(typed, known);
  useEffect(() => {
    if (finished === text) return undefined;
    const timer = setTimeout(() => apply(finished), TYPING_MS);
    return () => clearTimeout(timer);
  });
  return { typed, setTyped, apply, finished, unfinished };
}

function ClearButton({ onClear }: { readonly onClear: () => void }) {
  return (
    <Button variant="quiet" size="small" square aria-label={jobsText.clearFilter} onClick={onClear}>
      <Icon name="close" size={14} />
    </Button>
  );
}

interface CompletionsProps {
  readonly list: Listbox;
  readonly completions: readonly Completion[];
  readonly onAccept: (completion: Completion) => void;
}

function Completions({ list, completions, onAccept }: CompletionsProps) {
  return (
    <div
      id={list.listId}
      role="listbox"
      aria-label={jobsText.filterCompletions}
      className={styles.list}
      hidden={completions.length === 0}
    >
      {completions.map((completion, index) => (
        <div
          key={completion.insert}
          id={list.optionId(index)}
          role="option"
          tabIndex={-1}
          aria-selected={index === list.active}
          className={classNames(styles.option, index === list.active && styles.active)}
          // `click` would be too late: the input loses focus first, which closes the list.
          onMouseDown={(event) => {
            event.preventDefault();
            onAccept(completion);
          }}
        >
          <code>{visibleText(completion.insert)}</code>
          <span>{completion.meaning}</span>
        </div>
      ))}
    </div>
  );
}
