// What a view shows in place of data: nothing yet, nothing at all, or an error.
import type { ComponentChildren } from "preact";
import { describe } from "./errors.ts";
import { Icon } from "./icon.tsx";

export function Loading() {
  return (
    <div class="loading" role="status" aria-label="Loading">
      <span class="spinner" />
    </div>
  );
}

export function Empty({
  icon,
  title,
  children,
}: {
  icon: string;
  title: ComponentChildren;
  children?: ComponentChildren;
}) {
  return (
    <div class="empty">
      <span class="empty-icon">
        <Icon name={icon} />
      </span>
      <p class="empty-title">{title}</p>
      {children}
    </div>
  );
}

export function Failure({ error, retry }: { error: unknown; retry?: () => void }) {
  return (
    <Empty icon="alert" title="This could not be loaded">
      <p role="alert">{describe(error)}</p>
      {retry && (
        <button class="button" onClick={retry}>
          Try again
        </button>
      )}
    </Empty>
  );
}

export function ErrorNote({ error }: { error: unknown }) {
  return error ? (
    <p class="note bad" role="alert">
      <Icon name="alert" />
      <span>{describe(error)}</span>
    </p>
  ) : null;
}

/** Renders the result of `usePoll`. Data that could not be refreshed stays visible. */
export function polled<T>(
  { data, error, reload }: { data?: T; error?: unknown; reload: () => void },
  render: (data: T) => ComponentChildren,
) {
  if (data === undefined) return error ? <Failure error={error} retry={reload} /> : <Loading />;
  return render(data);
}

export function Badge({ count, label = "unread" }: { count: number; label?: string }) {
  return (
    count > 0 && (
      <span class="badge">
        {count > 99 ? "99+" : count}
        <span class="visually-hidden"> {label}</span>
      </span>
    )
  );
}
