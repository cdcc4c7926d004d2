import type { ImportResponse } from '@holdfast/contract';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { invalidateAfterAction } from './actions.js';
import { postJobFile } from './http.js';

/** The largest file that the server accepts. */
export const IMPORT_BYTES_MAX = 32 * 1024 * 1024;

/** Returns the bytes too, so that the import sends what was previewed even if the file has changed since. */
export function useImportPreview() {
  return useMutation({
    mutationFn: async (file: File) => {
      const bytes = await file.arrayBuffer();
      return { bytes, report: await postJobFile<ImportResponse>(['import'], { preview: 'true' }, bytes) };
    },
  });
}

export function useImport() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ bytes, reason }: { readonly bytes: ArrayBuffer; readonly reason: string }) =>
      postJobFile<ImportResponse>(['import'], { reason }, bytes),
    onSettled: () => invalidateAfterAction(client),
  });
}
