import { useLocation, useSearch } from 'wouter';
import { paramOf, withParams } from '../search-params.js';

/** Reads and sets the open job, which every page that lists jobs stores in the `job` URL parameter. */
export function useOpenJob() {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const openId = paramOf(search, 'job');
  const hrefOf = (id: string | undefined) => `${path}${withParams(search, { job: id })}`;
  // Carry over the history state, which holds the pagination cursors.
  const go = (id: string | undefined, replace: boolean) =>
    navigate(hrefOf(id), { replace, state: window.history.state as unknown });
  return {
    openId,
    hrefOf,
    /** Switching from one open job to another adds no history entry. */
    open: (id: string) => go(id, openId !== undefined),
    close: () => go(undefined, true),
  };
}
