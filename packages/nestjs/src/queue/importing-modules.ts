import { type ModulesContainer } from '@nestjs/core';

/** Names the modules that import the module of a provider, for messages: `OrdersModule and MailModule`. */
export function importingModules(modules: ModulesContainer, provided: unknown): string {
  const all = [...modules.values()];
  const homes = new Set(all.filter(({ providers }) => [...providers.values()].some(is(provided))));
  const importers = all.filter(({ imports }) => [...imports].some((imported) => homes.has(imported)));
  const names = importers.map(({ metatype }) => metatype.name);
  return names.join(' and ') || 'an unknown module';
}

function is(provided: unknown): (wrapper: { readonly instance: unknown }) => boolean {
  return ({ instance }) => instance === provided;
}
