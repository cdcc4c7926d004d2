import { AdminClient } from './admin-client.js';
import { DemoProcess } from './demo-process.js';
import { temporaryDirectory } from './temporary-directory.js';

/** A running demo's URL and admin API. */
export interface Shop {
  readonly url: string;
  readonly admin: AdminClient;
}

export interface OpenShop {
  readonly demo: DemoProcess;
  readonly shop: Shop;
}

/** Starts one demo per set of environment variables and reuses it, because startup takes seconds. */
export class ShopPool {
  readonly #open = new Map<string, Promise<OpenShop & { close(): Promise<void> }>>();

  of(env: Readonly<Record<string, string>>): Promise<OpenShop> {
    const name = JSON.stringify(env);
    const open = this.#open.get(name) ?? this.#start(env);
    this.#open.set(name, open);
    return open;
  }

  async close(): Promise<void> {
    for (const open of this.#open.values()) await (await open).close();
  }

  async #start(env: Readonly<Record<string, string>>) {
    const directory = await temporaryDirectory();
    const demo = await DemoProcess.start({ dataDirectory: directory.path, env });
    const url = await demo.url();
    return {
      demo,
      shop: { url, admin: new AdminClient(url) },
      async close() {
        await demo.kill();
        await directory.remove();
      },
    };
  }
}
