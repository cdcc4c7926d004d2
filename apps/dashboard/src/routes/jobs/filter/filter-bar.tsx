import { termsOf } from '@holdfast/contract/filter';
import { type KeyboardEvent, type Ref, useEffect, useRef, useState } from 'react';
import { classNames } from '../../../components/class-names.js';
import { Button } from '../../../components/controls/button.js';
import { type Listbox, useListbox } from '../../../components/controls/use-listbox.js';
import { Icon } from '../../../components/icon.js';
import { visibleText } from '../../../format/untrusted-text.js';
import { jobsText } from '../jobs-text.js';
import { filterText, withFilterText } from '../jobs-view.js';
import styles from './filter-bar.module.css';
import { FILTER_KEYS, token } from './filter-tokens.js';

const TYPING_MS = 450;

interface FilterBarProps {
  readonly text: string;
  readonly queues: readonly string[];
  /** Why `text` was rejected. */
  readonly problem: string | undefined;
  /** Describes how the server interpreted `text`. */
  readonly summary: string;
  readonly onText: (text: string) => void;
  readonly ref: Ref<HTMLInputElement>;
}

interface Completion {
  /** The suggested token or token prefix. */
  readonly insert: string;
  readonly meaning: string;
  /** The full filter text after accepting the suggestion. Ends in a space if the token is complete. */
  readonly fullText: string;
}

const COMPLETIONS_MAX = 10;

export function FilterBar({ text, queues, problem, summary, onText, ref }: FilterBarProps) {
  const { typed, setTyped, apply } = useDebouncedText(text, onText);
  const [open, setOpen] = useState(false);
  const completions = open ? completionsOf(typed, queues) : [];
  const accept = ({ fullText }: Completion) => {
    setTyped(fullText);
    if (fullText.endsWith(' ')) apply(fullText);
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
  return (
    <div className={styles.bar}>
      <Icon name="filter" size={14} />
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
          apply(typed);
        }}
        onChange={(event) => {
          setOpen(true);
          setTyped(event.target.value);
        }}
        onKeyDown={onKeyDown}
      />
      {typed !== '' && <ClearButton onClear={() => apply('')} />}
      <Completions list={list} completions={completions} onAccept={accept} />
      <p role="status" className={styles.problem}>
        {visibleText(problem ?? '')}
      </p>
      {summary !== '' && <p className={styles.summary}>{visibleText(summary)}</p>}
    </div>
  );
}

/** Applies the text after a pause in typing, even if it is invalid, so that the list always matches the input. */
function useDebouncedText(text: string, onText: (text: string) => void) {
  const [typed, setTyped] = useState(text);
  const applied = useRef(text);
  useEffect(() => {
    // Only navigation replaces the text, never the user's own typing.
    if (text !== applied.current) setTyped(text);
    applied.current = text;
  }, [text]);
  const apply = (next: string) => {
    applied.current = next === text ? text : normalised(next);
    setTyped(next);
    if (applied.current !== text) onText(next.trim());
  };
  useEffect(() => {
    if (typed === text || normalised(typed) === text) return undefined;
    const timer = setTimeout(() => apply(typed), TYPING_MS);
    return () => clearTimeout(timer);
  });
  return { typed, setTyped, apply };
}

/** The text as it is read back from the URL. */
function normalised(text: string): string {
  return filterText(withFilterText({}, text));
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

/** Suggests completions for the last word: filter keys, or queue names after `queue:`. */
function completionsOf(text: string, queues: readonly string[]): readonly Completion[] {
  const inWord = text !== '' && !/\s$/.test(text);
  const word = inWord ? (termsOf(text).at(-1)?.source ?? '') : '';
  const before = text.slice(0, text.length - word.length);
  if (word.toLowerCase().startsWith('queue:')) {
    const prefix = word.slice('queue:'.length).replaceAll('"', '').toLowerCase();
    return queues
      .filter((queue) => queue.toLowerCase().includes(prefix) && token('queue', queue) !== word)
      .slice(0, COMPLETIONS_MAX)
      .map((queue) => ({ insert: token('queue', queue), meaning: '', fullText: `${before}${token('queue', queue)} ` }));
  }
  if (word.includes(':')) return [];
  return FILTER_KEYS.filter(([key]) => key.startsWith(word.toLowerCase()) && key !== word).map(
    ([key, example, meaning]) => ({ insert: key, meaning: `${meaning} · ${example}`, fullText: `${before}${key}` }),
  );
}
