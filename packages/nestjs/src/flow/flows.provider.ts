import { supportsFlows } from '@holdfast/contract/rules';
import { Flows, type FlowsOptions } from '@holdfast/core';
import { type FactoryProvider } from '@nestjs/common';
import { type Connection } from '../connection/connection.js';
import { connectionToken, getFlowsToken } from '../holdfast.tokens.js';

export function flowsProvider(connection: string | undefined): FactoryProvider {
  return { provide: getFlowsToken(connection), useFactory: flowsOf, inject: [connectionToken(connection)] };
}

function flowsOf({ applicationStore: store, overrides, queues }: Connection): Flows {
  if (!supportsFlows(store)) return throwingOnUse({ store });
  const flows = overrides?.createFlows(store) ?? new Flows({ store });
  const watch = flows.watch.bind(flows);
  flows.watch = (id, options) => queues.waits.watch(options?.signal, (signal) => watch(id, { ...options, signal }));
  return flows;
}

/**
 * Nest creates every provider at boot, but a store without flows must fail only an application that uses them. Each
 * method therefore throws the constructor's error.
 */
function throwingOnUse(options: FlowsOptions): Flows {
  const isMethod = (key: PropertyKey) => key in Flows.prototype && !(key in Object.prototype);
  return new Proxy({} as Flows, {
    get: (target, key) => (isMethod(key) ? () => new Flows(options) : Reflect.get(target, key)),
  });
}
