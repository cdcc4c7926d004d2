// Formats the changelogs. Unlike the default, it omits updated dependencies, because all packages share one version.
export default {
  getReleaseLine: (/** @type {{ summary: string }} */ { summary }) => `- ${summary.replaceAll('\n', '\n  ')}`,
  getDependencyReleaseLine: () => '',
};
