import type { ImportResponse } from '@holdfast/contract';
import { queryOptions, skipToken, useMutation, useQueryClient } from '@tanstack/react-query';
import { invalidateAfterAction } from './actions.js';
import { postJobFile } from './http.js';

/** The largest file that the server accepts. */
export const IMPORT_BYTES_MAX = 32 * 1024 * 1024;

/** Like a bulk plan, a preview is not fetched again after every action. */
const PREVIEW_KEY = ['plan', 'import'];

export interface ImportChoices {
  /** Empty for the queue of each line. */
  readonly queue: string;
  /** Accepts new queues whose names resemble existing ones. */
  readonly newQueue: boolean;
  readonly includeFinished: boolean;
}

interface ImportRequest extends ImportChoices {
  readonly bytes: ArrayBuffer;
  readonly reason: string;
}

/**
 * Returns the bytes too, so that the import sends what was previewed even if the file has changed since.
 * @param fileId Differs for each choice of a file.
 */
export function importPreviewQuery(file: File | undefined, fileId: number, choices: ImportChoices) {
  return queryOptions({
    queryKey: [...PREVIEW_KEY, fileId, choices],
    queryFn:
      file === undefined
        ? skipToken
        : async ({ signal }) => {
            const bytes = await file.arrayBuffer();
            const parameters = { ...parametersOf(choices), preview: 'true' };
            return { bytes, report: await postJobFile<ImportResponse>(['import'], parameters, bytes, signal) };
          },
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
}

export function useImport() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ bytes, reason, ...choices }: ImportRequest) =>
      postJobFile<ImportResponse>(['import'], { ...parametersOf(choices), reason }, bytes),
    // The import may have stored some or all of the jobs, which a new preview shows.
    onError: () => void client.invalidateQueries({ queryKey: PREVIEW_KEY }),
    onSettled: () => invalidateAfterAction(client),
  });
}

function parametersOf({ queue, newQueue, includeFinished }: ImportChoices) {
  return { queue, newQueue: String(newQueue), includeFinished: String(includeFinished) };
}
