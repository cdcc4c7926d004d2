import { appendFileSync } from 'node:fs';

const CALLBACKS = {
  hang: () => new Promise(() => {}),
  block: () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0),
};
let isShipping = false;

export default async function order({ name, payload: notes }, { step }) {
  const ship = () => {
    isShipping = true;
    appendFileSync(notes, 'ship ');
    return CALLBACKS[name]();
  };
  return step.run('fulfil', () =>
    step.run('ship', ship, { timeoutMs: 200 }).catch(({ outcomeUnknown }) => ({ outcomeUnknown, isShipping })),
  );
}
