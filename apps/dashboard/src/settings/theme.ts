import { StoredSetting } from './stored-setting.js';

export type Theme = 'light' | 'dark' | 'system';

export const themeSetting = new StoredSetting<Theme>(
  'theme',
  'system',
  (value): value is Theme => value === 'light' || value === 'dark' || value === 'system',
);

/** Applies and stores a theme. On page load, public/theme.js applies the stored theme before the first paint. */
export function chooseTheme(theme: Theme): void {
  if (theme === 'system') delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = theme;
  themeSetting.set(theme);
}

/** Subscribes to changes of the theme setting and of the system colour scheme. */
export function onThemeChange(call: () => void): () => void {
  const dark = window.matchMedia('(prefers-color-scheme: dark)');
  dark.addEventListener('change', call);
  const unsubscribe = themeSetting.subscribe(call);
  return () => {
    dark.removeEventListener('change', call);
    unsubscribe();
  };
}
