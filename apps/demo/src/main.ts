import 'reflect-metadata';
import { HoldfastError, StoreLockedError } from '@holdfast/contract';
import { ConfigError, readConfig } from './demo-config.js';
import { startShop } from './start-shop.js';
import { startupBanner } from './startup-banner.js';

try {
  const config = readConfig(process.env, process.cwd());
  const shop = await startShop(config);
  console.log(startupBanner(config, shop));
} catch (error) {
  console.error(explain(error));
  // Exit explicitly: the mail server or the webhook receiver may already be listening and keep the process alive.
  process.exit(1);
}

/** Errors that the user can fix are printed as a message. Unexpected ones include the stack trace. */
function explain(error: unknown): string {
  if (error instanceof StoreLockedError) return `${error.message} Set DEMO_DATA to use another directory.`;
  if (error instanceof HoldfastError || error instanceof ConfigError) return error.message;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
