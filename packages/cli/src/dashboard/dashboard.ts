import type { CommandContext } from '../command-context.js';
import { EXIT, type ExitCode } from '../exit-code.js';
import { BrowserAccess } from './browser-access.js';
import type { DashboardCommand } from './dashboard-command.js';
import { DashboardServer } from './dashboard-server.js';
import { type OpenedStore, openStore } from './opened-store.js';

/** Serves the dashboard until a termination signal arrives. Only the URL is written to standard output. */
export async function dashboard(command: DashboardCommand, context: CommandContext): Promise<ExitCode> {
  // Handle signals before opening the store, so that it is always closed cleanly.
  const stopped = context.stopped();
  const opened = await openStore(command, (notice) => {
    context.err.line(notice);
    // An unwritable terminal must not stop the server.
    context.err.flush().catch(() => {});
  });
  const access = new BrowserAccess(command.role);
  const server = await DashboardServer.start({ opened, access, port: command.port, err: context.err });
  try {
    await announce(opened, access.address(server.port), context);
    await stopped;
  } finally {
    await server.close();
  }
  return EXIT.ok;
}

async function announce(opened: OpenedStore, address: string, { out, err }: CommandContext): Promise<void> {
  err.line(`Serving the dashboard for ${opened.location} on this machine only. Press Ctrl-C to stop.`);
  await err.flush();
  out.line(address);
  await out.flush();
  err.line(opened.notice);
  await err.flush();
}
