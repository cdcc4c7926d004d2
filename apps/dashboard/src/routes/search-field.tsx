import { useEffect, useRef, useState } from 'react';
import { useLocation, useSearch } from 'wouter';
import { TextField } from '../components/controls/field.js';
import { useShortcuts } from '../keyboard/shortcuts.js';
import { withParams } from './search-params.js';

const TYPING_MS = 350;

interface SearchFieldProps {
  /** The text that the list is filtered by. */
  readonly text: string | undefined;
  /** Default: `q`. */
  readonly parameter?: string;
  /** Other parameters to set together with a text. */
  readonly paramsFor?: (text: string) => Record<string, string | undefined>;
  readonly label: string;
  readonly placeholder: string;
  readonly disabled?: boolean;
}

/** Sets a URL parameter after a pause in typing, and returns to the first page. Pressing `/` focuses the `q` field. */
export function SearchField({ text = '', parameter = 'q', paramsFor, ...rest }: SearchFieldProps) {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const [typed, setTyped] = useState(text);
  const field = useRef<HTMLInputElement>(null);
  useShortcuts(parameter === 'q' ? { '/': () => field.current?.focus() } : {});
  useEffect(() => setTyped(text), [text]);
  useEffect(() => {
    if (typed === text) return undefined;
    const changes = { [parameter]: typed, ...paramsFor?.(typed), cursor: undefined };
    const find = () => navigate(`${path}${withParams(search, changes)}`);
    const timer = setTimeout(find, TYPING_MS);
    return () => clearTimeout(timer);
  });
  return (
    <TextField
      {...rest}
      ref={field}
      type="search"
      value={typed}
      onChange={(event) => setTyped(event.target.value)}
      onKeyDown={(event) => event.key === 'Escape' && event.currentTarget.blur()}
    />
  );
}
