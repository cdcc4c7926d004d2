import { HISTOGRAM_NAMES } from '@holdfast/contract/rules';
import { describe, expect, it } from 'vitest';
import { API_ROUTES } from '../../src/admin/open-api/api-routes.js';
import { rowsOf } from './reference-page.js';

describe('docs/reference/rest-api.md', () => {
  it('lists exactly the routes of the OpenAPI document, with their roles', () => {
    const actual = API_ROUTES.map(({ method, path, role }) => {
      // The page describes the deprecated aliases in one sentence.
      const current = path.replace(':id', '{id}').replace('/acts/', '/actions/');
      return `${method.toUpperCase()} ${current} ${role}`;
    });
    const documented = [...rowsOf('rest-api', 'Routes')].map(([route, [role]]) => `${route} ${role}`);
    expect(new Set(documented)).toEqual(new Set(actual));
  });

  it('lists exactly the latency measures', () => {
    expect(new Set(rowsOf('rest-api', 'Latency').keys())).toEqual(new Set(HISTOGRAM_NAMES));
  });
});
