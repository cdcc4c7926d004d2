import type { FlowId } from '@holdfast/contract';
import { withParams } from '../search-params.js';

export function flowHref(id: FlowId): string {
  return `/flow${withParams('', { id })}`;
}
