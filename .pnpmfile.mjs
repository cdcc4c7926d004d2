/**
 * Lists a package's workspace dependencies as peers too, in the packed manifest. Given a set of tarballs, pnpm looks
 * dependencies up in the registry but takes peers from the set.
 *
 * @param {{ dependencies?: Record<string, string>, peerDependencies?: Record<string, string> }} manifest
 */
function beforePacking(manifest) {
  const siblings = Object.entries(manifest.dependencies ?? {}).filter(([name]) => name.startsWith('@holdfast/'));
  if (siblings.length === 0) return manifest;
  return { ...manifest, peerDependencies: { ...Object.fromEntries(siblings), ...manifest.peerDependencies } };
}

export const hooks = { beforePacking };
