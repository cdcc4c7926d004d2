interface TableHeadProps<Column extends string> {
  readonly columns: readonly Column[];
  readonly labels: Readonly<Record<Column, string>>;
  /** A CSS module. Each header gets the class that is named after its column. */
  readonly styles: Readonly<Record<string, string>>;
}

export function TableHead<Column extends string>({ columns, labels, styles }: TableHeadProps<Column>) {
  return (
    <thead>
      <tr>
        {columns.map((column) => (
          <th key={column} scope="col" className={styles[column]}>
            {labels[column]}
          </th>
        ))}
      </tr>
    </thead>
  );
}
