// Fails if `changeset version` would reject the pending changesets of a workspace.
//   node tools/tidy/check-changesets.mjs DIRECTORY
// `changeset status` is unsuitable, because it needs the base branch and demands a changeset for every change.
import getReleasePlan from '@changesets/get-release-plan';

await getReleasePlan(process.argv[2] ?? '.').catch((/** @type {Error} */ error) => {
  console.error(`Cannot plan the next release. Correct the files in .changeset.\n${error.message}`);
  process.exitCode = 1;
});
