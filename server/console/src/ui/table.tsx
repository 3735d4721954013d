import type { ComponentChildren } from "preact";

export interface Column<R> {
  title: string;
  cell: (row: R) => ComponentChildren;
  kind?: "number" | "actions" | "text";
}

/** A table that becomes a list of labelled values at phone width. */
export function table<R>({
  label,
  columns,
  rows,
  keyOf,
}: {
  label: string;
  columns: Column<R>[];
  rows: R[];
  keyOf: (row: R) => string;
}) {
  const heading = ({ title, kind }: Column<R>) => (
    <th class={kind} scope="col">
      <span class={kind === "actions" ? "visually-hidden" : undefined}>{title}</span>
    </th>
  );
  const cells = (row: R) =>
    columns.map(({ title, kind, cell }) => (
      <td class={kind} data-label={title}>
        {cell(row)}
      </td>
    ));
  return (
    <div class="table">
      <table aria-label={label}>
        <thead>
          <tr>{columns.map(heading)}</tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={keyOf(row)}>{cells(row)}</tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
