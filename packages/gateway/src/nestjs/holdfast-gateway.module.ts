import { checkObject, checkOptions, optionsOf } from '@holdfast/contract/internal';
import type { OnConnection } from '@holdfast/nestjs';
import {
  ASYNC_OPTION_RULES,
  type AsyncImports,
  type Connection,
  connectionToken,
  type FromProviders,
  providersOf,
  TEXT,
} from '@holdfast/nestjs/internal';
import { type DynamicModule, Module, type Provider } from '@nestjs/common';
import { checkGatewayOptions, type GatewayOptions } from '../gateway-options.js';
import { ApplicationGateway } from './application-gateway.js';

const OPTIONS = 'HoldfastGatewayOptions';

/** Implemented by the class passed as `useClass` or `useExisting` to `HoldfastGatewayModule.forRootAsync`. */
export interface GatewayOptionsFactory {
  /** Returns the options of the gateway. Pass `connection` to `forRootAsync` itself. */
  createGatewayOptions(): GatewayOptions | Promise<GatewayOptions>;
}

/** The options of `HoldfastGatewayModule.forRootAsync`. */
export type GatewayAsyncOptions = OnConnection & AsyncImports & FromProviders<GatewayOptions, GatewayOptionsFactory>;

/**
 * Lets SQS and beanstalkd clients use the queues of a `HoldfastModule`, with the defaults and schemas from
 * `registerQueue`. Clients address a queue by its `queueName`, if it has one.
 * @example
 * HoldfastGatewayModule.forRoot({ sqs: { port: 9324 }, queues: { images: { visibilityTimeoutMs: 300_000 } } });
 */
@Module({})
export class HoldfastGatewayModule {
  /**
   * Listens from the end of the boot until the store closes. The boot fails if an option is invalid or a port is in
   * use. Under `HoldfastTestingModule`, no port is opened.
   */
  static forRoot(given: GatewayOptions & OnConnection): DynamicModule {
    const place = 'HoldfastGatewayModule.forRoot';
    checkObject(optionsOf(place, place), given);
    const { connection, ...options } = given;
    checkOptions(optionsOf(place, place), { connection }, { connection: TEXT });
    return gatewayModule(connection, [{ provide: OPTIONS, useValue: options }]);
  }

  /** Like `forRoot`, with options from `useFactory`, `useClass` or `useExisting`. */
  static forRootAsync(options: GatewayAsyncOptions): DynamicModule {
    const place = 'HoldfastGatewayModule.forRootAsync';
    checkOptions(optionsOf(place, place), options, { connection: TEXT, ...ASYNC_OPTION_RULES });
    const { connection, imports = [], extraProviders = [] } = options;
    const created = providersOf(place, OPTIONS, options, 'createGatewayOptions');
    return { ...gatewayModule(connection, [...extraProviders, ...created]), imports };
  }
}

function gatewayModule(connection: string | undefined, options: readonly Provider[]): DynamicModule {
  const added = { provide: 'HoldfastGateway', useFactory: addGateway, inject: [connectionToken(connection), OPTIONS] };
  return { module: HoldfastGatewayModule, providers: [...options, added] };
}

async function addGateway(connection: Connection, options: GatewayOptions): Promise<void> {
  try {
    checkGatewayOptions(options);
  } catch (error) {
    return connection.fail(error);
  }
  connection.gateways.add(new ApplicationGateway(connection, options));
}
