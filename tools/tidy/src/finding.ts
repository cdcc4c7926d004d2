/** A violation of one of the project's rules. */
export interface Finding {
  readonly path: string;
  readonly line: number;
  readonly message: string;
}

/** Uses the `path:line` form that editors and terminals turn into a link. */
export function formatFinding({ path, line, message }: Finding): string {
  return `${path}:${line} ${message}`;
}
