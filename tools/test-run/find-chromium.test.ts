import { expect, it } from 'vitest';
import { installedChromium } from '../../scripts/find-chromium.mjs';

function machine(platform: NodeJS.Platform, env: Record<string, string>, files: readonly string[]) {
  return { platform, env, exists: (path: string) => files.includes(path) };
}

it('prefers the browser that CHROMIUM points to', () => {
  const both = machine('linux', { CHROMIUM: '/opt/mine', PATH: '/usr/bin' }, ['/opt/mine', '/usr/bin/chromium']);
  expect(installedChromium(both)).toBe('/opt/mine');
});

it('does not fall back to another browser when CHROMIUM is wrong', () => {
  const wrong = machine('linux', { CHROMIUM: '/opt/gone', PATH: '/usr/bin' }, ['/usr/bin/chromium']);
  expect(() => installedChromium(wrong)).toThrow('CHROMIUM is set to /opt/gone, which does not exist.');
});

it.each([
  ['linux', { PATH: '/usr/local/bin:/usr/bin' }, '/usr/bin/google-chrome'],
  ['darwin', { HOME: '/Users/ada' }, '/Users/ada/Applications/Chromium.app/Contents/MacOS/Chromium'],
  [
    'win32',
    { 'PROGRAMFILES(X86)': 'C:\\Program Files (x86)' },
    'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
  ],
] as const)('searches the usual locations on %s', (platform, env, path) => {
  expect(installedChromium(machine(platform, env, [path]))).toBe(path);
});

it('returns undefined when no browser is installed', () => {
  expect(installedChromium(machine('linux', {}, []))).toBeUndefined();
});
