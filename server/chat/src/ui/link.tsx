import type { ComponentChildren } from "preact";
import { useChat } from "../context.ts";
import type { Route } from "../model/routes.ts";

/** The others are attributes. */
export function Link({
  to,
  children,
  ...attributes
}: { to: Route; children: ComponentChildren } & Record<string, unknown>) {
  const { navigation } = useChat();
  const onClick = (event: MouseEvent) => {
    if (navigation.hasAddresses && (event.metaKey || event.ctrlKey || event.shiftKey)) return;
    event.preventDefault();
    navigation.go(to);
  };
  return (
    <a href={navigation.href(to)} onClick={onClick} {...attributes}>
      {children}
    </a>
  );
}
