import fc from 'fast-check';
import '../seed-properties.js';

// A trial asks only whether a property fails. To look for its smallest example takes far longer than that.
fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true });
