const TAG = 'add column notice_tag varchar(100)';

/** The notice tag of each job, and the commits to entries that lock no stripe. */
export const NOTICES: readonly string[] = [
  `alter table hf.ready ${TAG}`,
  `alter table hf.scheduled ${TAG}`,
  `alter table hf.lease ${TAG}`,
  `alter table hf.ended ${TAG}`,
  `create table if not exists hf.entry_ledger (
  id bigint auto_increment primary key, namespace varbinary(100) not null) engine = InnoDB`,
];
