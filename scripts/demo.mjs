// npm run demo: installs and builds what is missing, then runs the demo in this process, so that it receives signals
// directly and sets the exit code.
import { build, install } from './workspace.mjs';

stopWithParent();
for (const step of [install, () => build(['--filter=@holdfast/demo'])]) {
  const code = await step();
  if (code !== 0) process.exit(code);
}
await import('../apps/demo/dist/main.js');

/**
 * npm starts this script through a shell and does not forward SIGTERM to it. So treat the shell's exit as a SIGTERM.
 */
function stopWithParent() {
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watch);
    process.kill(process.pid, 'SIGTERM');
  }, 250);
  watch.unref();
}
