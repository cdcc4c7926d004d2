/** Hooks and plugins can change values in ways that `callerRows` cannot undo, such as by parsing text as JSON. */

interface KnexQuery<Response> extends PromiseLike<Response> {
  on?(
    event: 'query-response',
    listener: (processed: unknown, query: { readonly response?: Response }) => void,
  ): unknown;
}

/** Runs a raw Knex query, and returns the driver's response instead of that of `postProcessResponse`. */
export async function knexResponse<Response>(query: KnexQuery<Response>): Promise<Response> {
  let original: Response | undefined;
  query.on?.('query-response', (_, { response }) => {
    original = response;
  });
  const processed = await query;
  return original ?? processed;
}

/** Returns the same Kysely transaction without its plugins. */
export function withoutPlugins<Transaction extends object>(transaction: Transaction): Transaction {
  return (transaction as { withoutPlugins?(): Transaction }).withoutPlugins?.() ?? transaction;
}
