export { hasOpenssl, NO_OPENSSL, writeCertificate } from './certificates.js';
export { compareWithMemoryStore, type Subject, type SubjectEnvironment } from './differential/compare-stores.js';
export { sqlSubject } from './differential/sql-subject.js';
export { freePort } from './free-port.js';
export {
  type Fault,
  faultsOf,
  type ProofFigures,
  type ProofHarness,
  type ProofPlan,
  prove,
  type WorkerOpening,
} from './proof.js';
export { findInconsistencies, type ReadableStore, type StoreAccount, storeAccount } from './store-account.js';
export { TcpProxy } from './tcp-proxy.js';
