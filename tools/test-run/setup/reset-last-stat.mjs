// If the last file that Node examined is a socket or a pipe, as after removing a directory, it resolves imports without
// following links and loads packages a second time.
// See https://github.com/nodejs/node/issues/51142.
import { statSync } from 'node:fs';
import { beforeEach } from 'vitest';

function resetLastStat() {
  statSync('.');
}

resetLastStat();
beforeEach(resetLastStat);
