// Before each file of tests: what no test answers fails as it does without a server, and reaches nobody who listens on this machine.
globalThis.fetch = () => Promise.reject(new TypeError('failed to fetch'));
