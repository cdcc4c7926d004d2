// Runs before each test file.
import { configure } from '@testing-library/react';

// Unmocked requests fail instead of reaching a real server.
globalThis.fetch = () => Promise.reject(new TypeError('failed to fetch'));

// The first render of a page can take more than the default of one second on a busy machine.
configure({ asyncUtilTimeout: 10_000 });
