import type { JobsResponse } from '@holdfast/contract';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { Dialog as Radix } from 'radix-ui';
import { useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { getJson } from '../../api/http.js';
import { queueNamesQuery } from '../../api/overview.js';
import { classNames } from '../../components/class-names.js';
import { useListbox } from '../../components/controls/use-listbox.js';
import { Icon } from '../../components/icon.js';
import { useRestoreFocus } from '../../components/overlays/dialog.js';
import dialog from '../../components/overlays/dialog.module.css';
import { useKeepRange } from '../../history/use-time-range.js';
import { togglePause } from '../../live/pause.js';
import { SLOW_REFRESH_MS, useRefresh } from '../../live/refresh.js';
import { chooseTheme } from '../../settings/theme.js';
import { toggleTimeZone } from '../../settings/time-zone.js';
import { useDeniedReason } from '../actions/action-button.js';
import { useActionDialog } from '../actions/action-dialog-provider.js';
import { useResume } from '../actions/use-resume.js';
import { useSavedViews } from '../jobs/views/saved-views.js';
import styles from './command-palette.module.css';
import { type Command, commandsOf, matching, searchesFor } from './commands.js';
import { closePalette, togglePalette, usePaletteOpen } from './palette-open.js';
import { paletteText } from './palette-text.js';

/** Each queue adds several commands, and thousands of rows would make typing slow. */
const COMMANDS_MAX = 100;

const sampleIdQuery = queryOptions({
  queryKey: ['sampleId'],
  queryFn: ({ signal }) => getJson<JobsResponse>(['jobs'], { limit: 1 }, signal),
  staleTime: ({ state }) => (state.data?.rows.length ? Number.POSITIVE_INFINITY : 0),
});

/** Searches pages, queues, actions and jobs. Opens with Ctrl+K or ⌘+K. */
export function CommandPalette() {
  const open = usePaletteOpen();
  const restoreFocus = useRestoreFocus(open);
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key.toLowerCase() !== 'k' || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey)
        return;
      // Do not cover an open confirmation dialog.
      if (document.querySelector('[role="dialog"]') !== null && !paletteIsShown()) return;
      event.preventDefault();
      togglePalette();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, []);
  return (
    <Radix.Root open={open} onOpenChange={(next) => !next && closePalette()}>
      <Radix.Portal>
        <div className={dialog.backdrop} />
        <Radix.Content
          className={classNames(dialog.content, styles.palette)}
          aria-describedby={undefined}
          onCloseAutoFocus={restoreFocus}
        >
          <Radix.Title className={styles.hidden}>{paletteText.title}</Radix.Title>
          {open && <CommandSearch />}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

function paletteIsShown(): boolean {
  return document.querySelector(`.${CSS.escape(styles.palette ?? '')}`) !== null;
}

function CommandSearch() {
  const [text, setText] = useState('');
  const all = useCommands();
  const [, navigate] = useLocation();
  const sampleId = useQuery(sampleIdQuery).data?.rows[0]?.id;
  const found = [...matching(all, text).slice(0, COMMANDS_MAX), ...searchesFor(text.trim(), navigate, sampleId)];
  const run = (index: number) => {
    const command = found[index];
    if (command === undefined) return;
    closePalette();
    // Wait until the palette has restored focus, so that a dialog opened by the command restores it to the same
    // element.
    setTimeout(command.run);
  };
  const list = useListbox(found.length, text, 0, run);
  return (
    <>
      <div className={styles.field}>
        <Icon name="search" size={16} />
        <input
          {...list.field}
          // biome-ignore lint/a11y/noAutofocus: the user opens the palette in order to type.
          autoFocus
          aria-label={paletteText.label}
          placeholder={paletteText.placeholder}
          autoComplete="off"
          spellCheck={false}
          value={text}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={list.onKey}
        />
        <kbd>Esc</kbd>
      </div>
      <div id={list.listId} role="listbox" aria-label={paletteText.title} className={styles.list}>
        {found.map((command, index) => (
          <div
            key={`${command.group} ${command.label}`}
            id={list.optionId(index)}
            role="option"
            tabIndex={-1}
            aria-selected={index === list.active}
            className={classNames(styles.option, index === list.active && styles.active)}
            onMouseMove={() => list.setActive(index)}
            onMouseDown={(event) => {
              event.preventDefault();
              run(index);
            }}
          >
            <span className={styles.group}>{paletteText.groups[command.group]}</span>
            <span className={styles.label}>{command.label}</span>
            {command.key !== undefined && <kbd>{command.key}</kbd>}
          </div>
        ))}
      </div>
      {found.length === 0 && <p className={styles.none}>{paletteText.none}</p>}
    </>
  );
}

function useCommands(): readonly Command[] {
  const [, navigate] = useLocation();
  const openDialog = useActionDialog();
  const resume = useResume();
  const canOperate = useDeniedReason('operator') === undefined;
  const queues = useInitialQueues();
  const views = useSavedViews();
  const keepRange = useKeepRange();
  return commandsOf({
    queues,
    views,
    canOperate,
    go: (href) => navigate(keepRange(href)),
    openDialog,
    resume: (queue) => resume({ queue }),
    togglePause,
    toggleTimeZone,
    theme: chooseTheme,
  });
}

/** The queues as of when the palette opened. Live updates could change the highlighted command just before Enter. */
function useInitialQueues() {
  const fresh = useQuery(queueNamesQuery(useRefresh(SLOW_REFRESH_MS))).data?.queues;
  const [first, setFirst] = useState(fresh);
  if (first === undefined && fresh !== undefined) setFirst(fresh);
  return first ?? [];
}
