import type { FunctionComponent } from "preact";
import { useStore } from "./hooks.ts";
import type { OpenDialog, Overlays } from "./overlays.ts";

export function OverlayLayer({ overlays }: { overlays: Overlays }) {
  const { dialogs, toasts } = useStore(overlays);
  const show = (dialog: OpenDialog) => {
    // `Overlays.open` has checked the properties against the component.
    const Component = dialog.component as FunctionComponent<{ onClose: () => void }>;
    return <Component key={dialog.key} {...dialog.props} onClose={() => overlays.close(dialog)} />;
  };
  return (
    <>
      {dialogs.map(show)}
      <div class="toasts" role="status">
        {toasts.map(({ text }) => (
          <p class="toast" key={text}>
            {text}
          </p>
        ))}
      </div>
    </>
  );
}
