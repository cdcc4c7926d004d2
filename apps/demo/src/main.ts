import 'reflect-metadata';
import { readConfig } from './demo-config.js';
import { explain } from './explain-error.js';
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
