import type { AdminRole, MetaResponse } from '@holdfast/contract';

/** The store that one mount of a dashboard serves. */
export class MountedStore {
  readonly connection: string;
  readonly #listed: readonly string[];

  /** @param listed the connections of all mounts of the dashboard */
  constructor(connection: string, listed: readonly string[]) {
    this.connection = connection;
    this.#listed = listed;
  }

  /** The mount's path below that of the dashboard. */
  get path(): string {
    return this.#pathOf(this.connection);
  }

  /** The entries of the store switcher. Only an admin learns the names of stores that the dashboard does not serve. */
  switcher(role: AdminRole, configured: readonly string[]): NonNullable<MetaResponse['stores']> {
    const root = this.path === '' ? '.' : '../..';
    const unlisted = role === 'admin' ? configured.filter((name) => !this.#listed.includes(name)) : [];
    return [
      ...this.#listed.map((name) => ({
        name,
        current: name === this.connection,
        href: `${root}${this.#pathOf(name)}/`,
      })),
      ...unlisted.map((name) => ({ name, current: false })),
    ];
  }

  #pathOf(connection: string): string {
    return connection === this.#listed[0] ? '' : `/stores/${connection}`;
  }
}
