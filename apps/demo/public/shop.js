// Submits the order form and decisions, starts jobs, and polls the shop every two seconds while the page is visible.

/**
 * @typedef {import('../src/shop-page/shop-state.js').ShopState} ShopState
 * @typedef {import('../src/fulfillment/approval.js').PendingApproval} PendingApproval
 */

const REFRESH_MS = 2_000;
const PRINTER_OFFLINE = { printerOfflineMs: 10_000 };

const form = /** @type {HTMLFormElement} */ (element('order-form'));
const customerSwitch = /** @type {HTMLButtonElement} */ (element('customer-switch'));
const receiverSwitch = /** @type {HTMLButtonElement} */ (element('receiver-switch'));
/** @type {EventSource | undefined} */
let importUpdates;
/** @type {EventSource | undefined} */
let reportUpdates;

form.addEventListener('submit', (event) => {
  event.preventDefault();
  void placeOrder();
});
customerSwitch.addEventListener('click', () => void postAction(customerSwitch));
receiverSwitch.addEventListener('click', () => void postAction(receiverSwitch));
element('ship').addEventListener('click', () => void startFlow('/shipments'));
element('ship-offline').addEventListener('click', () => void startFlow('/shipments', PRINTER_OFFLINE));
element('import').addEventListener('click', () => void startFlow('/catalog/imports').then(showImportProgress));
element('write-report').addEventListener('click', () => void writeReport());
document.addEventListener('visibilitychange', () => void refresh());
setInterval(() => void refresh(), REFRESH_MS);
void refresh();

async function placeOrder() {
  const fields = new FormData(form);
  const item = {
    sku: fields.get('sku'),
    quantity: toNumber(fields.get('quantity')),
    unitPriceCents: toNumber(fields.get('unitPriceCents')),
  };
  const customer = { name: fields.get('name'), email: fields.get('email') };
  const response = await postJson('/orders', { customer, items: [item] });
  const body = await response?.json().catch(() => undefined);
  if (response === undefined || body === undefined)
    showStatus('The shop did not respond. The order may or may not have been placed.', true);
  else if (response.ok) showStatus(`Order ${body.orderId} was placed. Job ${body.jobId} will send the receipt.`, false);
  else showStatus(body.detail, true);
  await refresh();
}

/**
 * @param {string} jobId
 * @param {string} decision
 */
async function decide(jobId, decision) {
  const response = await postJson(`/approvals/${encodeURIComponent(jobId)}`, { decision });
  const body = await response?.json().catch(() => undefined);
  const status = element('approval-status');
  status.classList.toggle('error', !response?.ok);
  if (response?.ok) status.replaceChildren('The order has your decision. ', link('See its steps', jobAddress(jobId)));
  else status.textContent = body?.detail ?? 'The shop did not respond.';
  // The order's row is not removed while it has the focus.
  status.focus();
  await refresh();
}

/** @param {string} path */
async function startFlow(path, options = {}) {
  const response = await postJson(path, options);
  const body = await response?.json().catch(() => undefined);
  const status = element('flow-status');
  status.classList.toggle('error', body?.flowId === undefined);
  if (body?.flowId === undefined) status.textContent = body?.detail ?? 'The shop did not respond.';
  else status.replaceChildren('Started. ', link('Watch it in the dashboard', flowAddress(body.flowId)));
  return body?.flowId;
}

/** @param {string | undefined} id */
function showImportProgress(id) {
  if (id === undefined) return;
  importUpdates?.close();
  importUpdates = new EventSource(`/catalog/imports/${id}/progress`);
  importUpdates.addEventListener('message', ({ data }) => {
    const { state, counts } = JSON.parse(data);
    if (state !== 'running') importUpdates?.close();
    element('import-progress').hidden = false;
    Object.assign(element('import-bar'), {
      max: counts.total,
      value: counts.completed + counts.dead + counts.cancelled,
    });
    const verb = state === 'running' ? 'Importing' : 'Finished';
    element('import-counts').textContent =
      `${verb}: ${counts.completed} of ${counts.total} rows, ${counts.dead} failed`;
  });
}

async function writeReport() {
  const response = await postJson('/reports', {});
  const body = await response?.json().catch(() => undefined);
  const [status, report] = [element('report-status'), element('report')];
  status.classList.toggle('error', body?.jobId === undefined);
  if (body?.jobId === undefined) return status.replaceChildren(body?.detail ?? 'The shop did not respond.');
  status.replaceChildren('Started. ', link('See its output in the dashboard', jobAddress(body.jobId)));
  report.textContent = '';
  reportUpdates?.close();
  reportUpdates = new EventSource(`/reports/${encodeURIComponent(body.jobId)}/stream`);
  reportUpdates.addEventListener('message', ({ data }) => {
    const { values, reset, end } = JSON.parse(data);
    report.textContent = (reset ? '' : report.textContent) + values.join('');
    if (end) reportUpdates?.close();
  });
}

/** @param {string} id */
function jobAddress(id) {
  return `/admin/queues/jobs?job=${encodeURIComponent(id)}`;
}

/** @param {string} id */
function flowAddress(id) {
  return `/admin/queues/flow?id=${encodeURIComponent(id)}`;
}

/**
 * @param {string} path
 * @param {object} body
 */
function postJson(path, body) {
  const headers = { 'Content-Type': 'application/json' };
  return fetch(path, { method: 'POST', headers, body: JSON.stringify(body) }).catch(() => undefined);
}

/** @param {HTMLButtonElement} button */
async function postAction(button) {
  const { action } = button.dataset;
  if (action === undefined) return;
  await fetch(action, { method: 'POST' }).catch(() => undefined);
  await refresh();
}

async function refresh() {
  if (document.hidden) return;
  const [state, approvals] = await Promise.all(
    ['/shop/state', '/approvals'].map((path) => fetch(path).catch(() => undefined)),
  );
  if (state?.ok) show(await state.json());
  if (approvals?.ok) fillTable('approvals', (await approvals.json()).map(approvalCells), 'No orders are waiting.');
}

/** @param {ShopState} state */
function show({ pid, customer, receiver, orders, mailbox }) {
  for (const target of document.querySelectorAll('.pid')) target.textContent = String(pid);
  element('customer-state').textContent = customer.running ? 'Ordering about once a second' : 'Stopped';
  setButton(
    customerSwitch,
    customer.running ? ['Stop ordering', '/customer/stop'] : ['Start ordering', '/customer/start'],
  );
  const healthy = receiver.mode === 'healthy';
  element('receiver-state').textContent = healthy ? 'Healthy' : MODE_LABELS[receiver.mode];
  setButton(receiverSwitch, healthy ? ['Break receiver', '/receiver/break'] : ['Fix receiver', '/receiver/fix']);
  element('mail-state').textContent =
    `${mailbox.total} received; duplicates dropped since startup: ${mailbox.duplicatesDropped}`;
  fillTable('orders', orders.map(orderCells), 'No orders since startup.');
  fillTable('mails', mailbox.mails.map(mailCells), 'No emails yet.');
}

/** @type {Record<Exclude<ShopState['receiver']['mode'], 'healthy'>, string>} */
const MODE_LABELS = {
  flaky: 'Flaky: fails at random',
  error: 'Always returns 500',
  hang: 'Always hangs',
  gone: 'Always returns 410',
  busy: 'Always returns 429',
};

/** @param {ShopState['orders'][number]} order */
function orderCells(order) {
  const receipt =
    order.receiptFile === undefined ? cell('Pending') : cell('Delivered', { address: `/mails/${order.receiptFile}` });
  return [...summaryCells(order), receipt];
}

/** @param {PendingApproval} order */
function approvalCells(order) {
  const decisions = cell('');
  for (const [decision, textContent] of Object.entries({ approve: 'Approve', reject: 'Reject' })) {
    const button = Object.assign(document.createElement('button'), { type: 'button', textContent });
    button.addEventListener('click', () => void decide(order.jobId, decision));
    decisions.append(button, ' ');
  }
  return [...summaryCells(order), decisions];
}

/** @param {PendingApproval | ShopState['orders'][number]} order */
function summaryCells({ orderId, jobId, customer, totalCents }) {
  const total = cell((totalCents / 100).toFixed(2), { kind: 'number' });
  return [cell(orderId, { address: jobAddress(jobId) }), cell(customer), total];
}

/** @param {ShopState['mailbox']['mails'][number]} mail */
function mailCells(mail) {
  return [
    cell(mail.to),
    cell(mail.subject, { address: `/mails/${mail.file}` }),
    cell(new Date(mail.keptAtMs).toLocaleTimeString(), { kind: 'time' }),
  ];
}

/**
 * Inserts text, never markup, because the text comes from customers.
 *
 * @param {string} text
 * @param {{ address?: string, kind?: 'number' | 'time' | 'empty' }} [options]
 */
function cell(text, { address, kind } = {}) {
  const td = document.createElement('td');
  if (kind !== undefined) td.className = kind;
  td.append(address === undefined ? text : link(text, address));
  return td;
}

/**
 * @param {string} text
 * @param {string} address
 */
function link(text, address) {
  const anchor = document.createElement('a');
  anchor.href = address;
  anchor.textContent = text;
  return anchor;
}

/**
 * Updates a table body. Unchanged rows are reused, so that text selection, focus and clicks survive a refresh.
 *
 * @param {string} id
 * @param {HTMLTableCellElement[][]} rows
 * @param {string} whenEmpty
 */
function fillTable(id, rows, whenEmpty) {
  const body = element(id);
  const empty = cell(whenEmpty, { kind: 'empty' });
  empty.colSpan = 4;
  const shown = [...body.children];
  const wanted = (rows.length === 0 ? [[empty]] : rows).map((cells) => {
    const row = document.createElement('tr');
    row.append(...cells);
    return shown.find((other) => other.isEqualNode(row)) ?? row;
  });
  const outdated = shown.filter((row) => !wanted.includes(row));
  // Skip this refresh if it would remove the focused row.
  if (outdated.some((row) => row.contains(document.activeElement))) return;
  for (const row of outdated) row.remove();
  for (const [index, row] of wanted.entries()) {
    if (body.children[index] !== row) body.insertBefore(row, body.children[index] ?? null);
  }
}

/**
 * @param {HTMLButtonElement} button
 * @param {[text: string, action: string]} state
 */
function setButton(button, [text, action]) {
  button.textContent = text;
  button.dataset.action = action;
}

/**
 * @param {string} text
 * @param {boolean} isError
 */
function showStatus(text, isError) {
  const status = element('order-status');
  status.textContent = text;
  status.classList.toggle('error', isError);
}

/**
 * Passes non-numeric input through unchanged, so that the server's validation reports it.
 *
 * @param {FormDataEntryValue | null} typed
 */
function toNumber(typed) {
  return typeof typed === 'string' && typed.trim() !== '' && Number.isFinite(Number(typed)) ? Number(typed) : typed;
}

/** @param {string} id */
function element(id) {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`The page has no element "${id}".`);
  return found;
}
