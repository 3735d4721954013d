// What a view shows in place of data: nothing yet, nothing at all, or an error.
import { describe } from "@peerlink/ui/errors.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import { Loading } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";

export function Empty({ icon, title, children }: { icon: string; title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <span class="empty-icon">
        <Icon name={icon} />
      </span>
      <h2>{title}</h2>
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

export function Reconnecting({ children }: { children: ComponentChildren }) {
  return (
    <p class="note warn" role="status">
      <span class="spinner" />
      <span>{children}</span>
    </p>
  );
}

/** Renders the result of `usePoll`. Data that could not be refreshed stays visible below a warning. */
export function polled<T>(
  { data, error, reload }: { data?: T; error?: unknown; reload: () => void },
  render: (data: T) => ComponentChildren,
) {
  if (data === undefined) return error ? <Failure error={error} retry={reload} /> : <Loading />;
  return [error ? <Reconnecting>This may be out of date. {describe(error)}</Reconnecting> : null, render(data)];
}
