/**
 * Tools that work on the files of a log without running an engine. This entry point is for the Holdfast CLI, and may
 * change in any release.
 */

export { backupAddress } from '../backup/backup-address.js';
export { listBackup, restoreLog } from '../backup/open-backup.js';
export { isShared } from '../connect-to-log-store.js';
export { chooseBackupDirectory, chooseLogDirectory, holdsLog } from '../directory-choice.js';
export { isDiskFull } from '../log/disk/system-error.js';
export { SegmentNumbersError } from '../log/format/segment-numbers.js';
export { openLogView, sealedLogNotice } from '../open-log-view.js';
export { type DumpNotice, dumpLog } from './dump/dump.js';
export { InvalidJobIdError, LogPathError, UnknownSegmentError } from './errors.js';
export { LogDirectory } from './move/log-directory.js';
export { repairLog } from './repair/repair.js';
export type { RepairReport, RepairResult } from './repair/repair-report.js';
export { skipLogIds, snapshotLog } from './snapshot.js';
export { findLiveOwner, type LiveOwner, requireLog } from './source-log.js';
export { requireLastingTarget } from './target/lasting-target.js';
export { type VerifyReport, type VerifyResult, verifyLog } from './verify/verify.js';
