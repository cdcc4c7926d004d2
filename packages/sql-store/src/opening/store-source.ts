import type { RetentionOptions } from '@holdfast/contract';
import { readFlag } from '@holdfast/contract/internal';
import type { SqlConnectionOptions, SqlStoreOptions } from '../store-options.js';
import type { StoreLogger } from './store-logger.js';

/** The `StoreSource` of `@holdfast/nestjs`, on which the stores do not depend. */
export interface SqlStoreSource<Store> {
  readonly location: string;
  readonly retention?: RetentionOptions | undefined;
  open(host?: { readonly logger?: StoreLogger; readonly declaresRetention?: boolean }): Promise<Store>;
}

/** Never throws, even without options: `open` reports invalid ones. */
export function sqlStoreSource<Options extends SqlConnectionOptions<unknown> & SqlStoreOptions, Store>(
  location: string,
  options: Options,
  open: (options: Options) => Promise<Store>,
): SqlStoreSource<Store> {
  return {
    location,
    retention: readFlag('saveRetention', options?.saveRetention) === false ? undefined : options?.retention,
    open(host) {
      // Spreading a string would hide that mistake from `open`.
      if (typeof options !== 'object' || options === null) return open(options);
      return open({
        ...options,
        logger: options.logger ?? host?.logger,
        ...(host?.declaresRetention && { saveRetention: false }),
      });
    },
  };
}
