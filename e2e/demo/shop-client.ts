export interface PlacedOrder {
  readonly orderId: string;
  readonly jobId: string;
}

export interface OrderForm {
  readonly customer: { readonly name: string; readonly email: string };
  readonly items: readonly { readonly sku: string; readonly quantity: number; readonly unitPriceCents: number }[];
}

/** A one-item order whose customer is identified by `email`. */
export function orderBy(email: string, sku = 'rope-20m'): OrderForm {
  return { customer: { name: `Customer of ${email}`, email }, items: [{ sku, quantity: 1, unitPriceCents: 1999 }] };
}

/**
 * Returns `undefined` if the connection closed without a response. The order may or may not have been placed then.
 *
 * @throws Error if the status is not 201
 */
export async function tryPlaceOrder(url: string, order: OrderForm): Promise<PlacedOrder | undefined> {
  const response = await post(`${url}/orders`, order);
  if (response === undefined) return undefined;
  if (response.status !== 201)
    throw new Error(`The shop returned ${response.status}: ${JSON.stringify(response.body)}`);
  return response.body as PlacedOrder;
}

/** Like `tryPlaceOrder`, but throws if there is no response. */
export async function placeOrder(url: string, order: OrderForm): Promise<PlacedOrder> {
  const placed = await tryPlaceOrder(url, order);
  if (placed === undefined) throw new Error('The shop closed the connection without a response.');
  return placed;
}

/**
 * Posts to a control route, such as /receiver/break.
 *
 * @throws Error if the status is not 200
 */
export async function postControl(url: string, path: string, body: unknown = {}): Promise<void> {
  const response = await post(`${url}${path}`, body);
  if (response?.status !== 200) throw new Error(`${path} returned ${response?.status ?? 'no response'}.`);
}

async function post(url: string, body: unknown): Promise<{ status: number; body: unknown } | undefined> {
  try {
    const response = await fetch(url, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify(body),
    });
    return { status: response.status, body: await response.json() };
  } catch (error) {
    // fetch throws TypeError for any connection failure. A truncated JSON body throws SyntaxError.
    if (error instanceof TypeError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}
