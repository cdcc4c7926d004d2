import { OptionDefaults } from 'typedoc';

/** @type {import('typedoc').TypeDocOptions & import('typedoc-plugin-markdown').PluginOptions} */
export default {
  plugin: ['typedoc-plugin-markdown'],
  entryPointStrategy: 'packages',
  entryPoints: [
    '../packages/core',
    '../packages/nestjs',
    '../packages/gateway',
    '../packages/testing',
    '../packages/store-postgres',
    '../packages/store-mysql',
    '../packages/contract',
  ],
  packageOptions: {
    entryPoints: ['src/index.ts'],
    tsconfig: 'tsconfig.build.json',
    readme: 'none',
    blockTags: [...OptionDefaults.blockTags, '@range'],
    excludeInternal: true,
    excludePrivate: true,
    disableSources: true,
    skipErrorChecking: true,
  },
  name: 'Reference',
  out: 'reference',
  readme: 'none',
  entryFileName: 'index',
  hidePageHeader: true,
  hideBreadcrumbs: true,
  useCodeBlocks: true,
  expandObjects: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  sanitizeComments: true,
};
