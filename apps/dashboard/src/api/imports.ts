import type { ImportResponse } from '@holdfast/contract';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { invalidateAfterAction } from './actions.js';
import { postJobFile } from './http.js';

/** The largest file that the server accepts. */
export const IMPORT_BYTES_MAX = 32 * 1024 * 1024;

export interface ImportChoices {
  /** Empty for the queue of each line. */
  readonly queue: string;
  readonly includeFinished: boolean;
}

interface ImportRequest extends ImportChoices {
  readonly bytes: ArrayBuffer;
  readonly reason: string;
}

/** Returns the bytes too, so that the import sends what was previewed even if the file has changed since. */
export function useImportPreview() {
  return useMutation({
    mutationFn: async ({ file, ...choices }: ImportChoices & { readonly file: File }) => {
      const bytes = await file.arrayBuffer();
      return {
        bytes,
        report: await postJobFile<ImportResponse>(['import'], { ...parametersOf(choices), preview: 'true' }, bytes),
      };
    },
  });
}

export function useImport() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ bytes, reason, ...choices }: ImportRequest) =>
      postJobFile<ImportResponse>(['import'], { ...parametersOf(choices), reason }, bytes),
    onSettled: () => invalidateAfterAction(client),
  });
}

function parametersOf({ queue, includeFinished }: ImportChoices) {
  return { queue, includeFinished: String(includeFinished) };
}
