import { lockTables } from './lock-tables.js';

const STATE_TABLES = ['ready', 'scheduled', 'lease', 'ended'];

/**
 * End notices. `add_notices` is strict, so a statement without tagged jobs neither calls it nor opens its tables.
 * A size omits the escape characters, each of which adds one byte to the stored text.
 */
export const NOTICES = `
${lockTables(STATE_TABLES)}
${STATE_TABLES.map((table) => `alter table hf.${table} add column notice_tag text;`).join('\n')}
create table hf.entry_ledger (namespace text collate "C" not null)
  with (autovacuum_vacuum_scale_factor = 0.01, autovacuum_vacuum_threshold = 500, autovacuum_vacuum_cost_delay = 0);

create function hf.add_notices(notices text[]) returns boolean language plpgsql volatile strict as $$
begin
  insert into hf.entry (namespace, entry_key, version, job_numbers, value, value_size)
  select 'holdfast.notices', lpad(nextval('hf.end_number')::text, 16, '0'), gen_random_uuid()::text, '', notice,
    octet_length(replace(notice, chr(1), ''))
  from unnest(notices) notice;
  insert into hf.entry_ledger (namespace) values ('holdfast.notices');
  return true;
end $$;
`;
