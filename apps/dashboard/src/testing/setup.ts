// Runs before each test file.
import { configure } from '@testing-library/react';
import { serverClock } from '../api/server-clock.js';

// Unmocked requests fail instead of reaching a real server.
globalThis.fetch = () => Promise.reject(new TypeError('failed to fetch'));

// The first render of a page can take more than the default of one second on a busy machine.
configure({ asyncUtilTimeout: 10_000 });

// Test files share modules, and a mocked response in an earlier one may have set the server's clock to 1970.
const nowMs = Date.now();
serverClock.observe(nowMs, nowMs, nowMs);
