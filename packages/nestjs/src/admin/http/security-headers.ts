type Headers = Readonly<Record<string, string>>;

/** Sent with every response of the admin module. */
const ALWAYS: Headers = {
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'X-Frame-Options': 'DENY',
};

/** For data and files. If a browser renders one as a document, it cannot load or run anything. */
export const DATA_HEADERS: Headers = {
  ...ALWAYS,
  'Content-Security-Policy': "default-src 'none'; frame-ancestors 'none'",
};

/** For the dashboard page. Allows only its own scripts and styles, and nothing inline. */
export const DASHBOARD_HEADERS: Headers = {
  ...ALWAYS,
  'Content-Security-Policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "connect-src 'self'",
    "img-src 'self' data:",
    "font-src 'self'",
    "base-uri 'self'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; '),
};

/** For an error page whose only `<style>` element has this hash. */
export function errorPageHeaders(styleHash: string): Headers {
  return {
    ...ALWAYS,
    'Content-Security-Policy': `default-src 'none'; style-src '${styleHash}'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`,
  };
}
