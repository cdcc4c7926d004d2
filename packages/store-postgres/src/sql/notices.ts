/** Builds end notices in the format of `noticeValue`. The expressions refer to the job as `x`. */

const LINE_FEED = 'chr(10)';

/** The kind and the empty body of a notice. */
export function plainNotice(kind: 'completed' | 'resultLost' | 'cancelled' | 'removed' | 'revived'): string {
  return `'${kind}' || ${LINE_FEED}`;
}

export const RESULT_NOTICE = `case
  when x.result_text is not null then 'text' || ${LINE_FEED} || x.result_text
  when x.result_bytes is not null then 'bytes' || ${LINE_FEED} || replace(encode(x.result_bytes, 'base64'), ${LINE_FEED}, '')
  when x.result_size = 1 then ${plainNotice('resultLost')} else ${plainNotice('completed')} end`;

export const DEAD_NOTICE = `'dead' || ${LINE_FEED} || replace(x.error_class, ${LINE_FEED}, ' ') || ${LINE_FEED} || x.error_message`;

/**
 * A result column that writes a notice for each tagged job in `from`, once per statement. The jobs are locked by then,
 * so the keys of a job's notices increase.
 */
export function writeNotices(from: string, notice: string, order = 'x.number', where = 'true'): string {
  return `(
    select hf.add_notices(array_agg(x.notice_tag || ' ' || (select at_ms from moment) || ' ' || ${notice} order by ${order}))
    from ${from} x where x.notice_tag is not null and ${where}) as has_notice`;
}
