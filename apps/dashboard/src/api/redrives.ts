import type { RedrivesBody, RedrivesResponse } from '@holdfast/contract';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { askAgain } from './actions.js';
import { postJson } from './http.js';

/** Retries dead jobs, then refetches the job lists and counts. */
export function useRedrive() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: RedrivesBody) => postJson<RedrivesResponse>(['redrives'], body),
    onSettled: () => askAgain(client),
  });
}
