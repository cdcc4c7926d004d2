// Finds the browser for the browser tests.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, posix, win32 } from 'node:path';
import { root } from './command.mjs';

/**
 * @typedef {object} Machine
 * @property {NodeJS.Platform} platform
 * @property {Readonly<Record<string, string | undefined>>} env
 * @property {(path: string) => boolean} exists
 */

/** @type {Machine} */
const thisMachine = { platform: process.platform, env: process.env, exists: existsSync };

/**
 * Returns the browser that CHROMIUM points to, or else an installed Chromium or Chrome.
 *
 * @param {Machine} [machine]
 * @returns {string | undefined}
 */
export function installedChromium(machine = thisMachine) {
  const named = machine.env.CHROMIUM;
  if (named !== undefined && named !== '') {
    if (!machine.exists(named)) throw new Error(`CHROMIUM is set to ${named}, which does not exist.`);
    return named;
  }
  return usualPlaces(machine).find(machine.exists);
}

/**
 * Like `installedChromium`, but also finds a browser that Playwright has downloaded.
 *
 * @returns {string | undefined}
 */
export function findChromium() {
  return installedChromium() ?? playwrightChromium();
}

/**
 * @param {Machine} machine
 * @returns {string[]}
 */
function usualPlaces({ platform, env }) {
  if (platform === 'darwin') {
    return ['/Applications', posix.join(env.HOME ?? '/', 'Applications')].flatMap((folder) => [
      `${folder}/Google Chrome.app/Contents/MacOS/Google Chrome`,
      `${folder}/Chromium.app/Contents/MacOS/Chromium`,
    ]);
  }
  if (platform === 'win32') {
    return [env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA].flatMap((folder) =>
      folder === undefined ? [] : [win32.join(folder, 'Google', 'Chrome', 'Application', 'chrome.exe')],
    );
  }
  // The headless shell starts faster and uses less CPU than the full browser.
  const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
  const folders = (env.PATH ?? '').split(':').filter((folder) => folder !== '');
  return names.flatMap((name) => folders.map((folder) => posix.join(folder, name)));
}

/** Returns the browser that Playwright has downloaded, provided that it starts on this machine. */
function playwrightChromium() {
  const require = createRequire(join(root, 'e2e', 'package.json'));
  const path = require('@playwright/test').chromium.executablePath();
  return existsSync(path) && starts(path) ? path : undefined;
}

/**
 * On Linux, a downloaded browser may lack system libraries. Other systems are not checked, because `--version` opens a
 * window on Windows.
 *
 * @param {string} path
 */
function starts(path) {
  return process.platform !== 'linux' || spawnSync(path, ['--version'], { timeout: 20_000 }).status === 0;
}
