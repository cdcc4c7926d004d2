// Runs before the first paint, so that the page never flashes in the wrong theme.
try {
  const theme = JSON.parse(localStorage.getItem('holdfast.theme'));
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
} catch {
  // localStorage is unavailable, so the system theme applies.
}
