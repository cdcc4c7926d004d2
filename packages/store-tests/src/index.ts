export { compareWithMemoryStore, type Subject, type SubjectEnvironment } from './differential/compare-stores.js';
export { sqlSubject } from './differential/sql-subject.js';
export { hasOpenssl, NO_OPENSSL, writeCertificate } from './network/certificates.js';
export { freePort } from './network/free-port.js';
export { TcpProxy } from './network/tcp-proxy.js';
export {
  type Fault,
  faultsOf,
  type ProofFigures,
  type ProofHarness,
  type ProofPlan,
  prove,
  type WorkerOpening,
} from './proof/proof.js';
export { findInconsistencies, type ReadableStore, type StoreAccount, storeAccount } from './table-checks.js';
