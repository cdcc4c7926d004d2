import { OptionDefaults } from 'typedoc';
import { MarkdownPageEvent } from 'typedoc-plugin-markdown';
import { withLinks } from './reference-tables/markdown.mjs';

/** @type {import('typedoc').TypeDocOptions & import('typedoc-plugin-markdown').PluginOptions} */
export default {
  plugin: ['typedoc-plugin-markdown', linksToManual],
  entryPointStrategy: 'packages',
  entryPoints: [
    '../packages/core',
    '../packages/nestjs',
    '../packages/client',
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
  tableColumnSettings: { hideModifiers: true, hideSources: true },
  sanitizeComments: true,
};

/**
 * Turns the paths of the manual's pages in doc comments into links.
 *
 * @param {import('typedoc').Application} application
 */
function linksToManual({ renderer }) {
  renderer.on(MarkdownPageEvent.END, (page) => {
    page.contents = withLinks(page.contents ?? '', page.filename);
  });
}
