// Runs before each test file, so that unmocked requests fail instead of reaching a real server.
globalThis.fetch = () => Promise.reject(new TypeError('failed to fetch'));
