import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { isComposing } from "./forms.ts";

interface Option {
  key: string;
  content: ComponentChildren;
  choose: () => void;
}

/**
 * The list below an input, whose focus stays in that input.
 * @param id of the list
 */
export function usePicker(id: string, label: string, options: Option[]) {
  const [activeKey, setActiveKey] = useState("");
  const list = useRef<HTMLUListElement>(null);
  const active = Math.max(
    0,
    options.findIndex(({ key }) => key === activeKey),
  );
  useLayoutEffect(() => list.current?.children[active]?.scrollIntoView({ block: "nearest" }), [active]);

  /** Returns true if the list has used the key. */
  const onKeyDown = (event: KeyboardEvent) => {
    const step = ({ ArrowDown: 1, ArrowUp: -1 } as Record<string, number>)[event.key];
    if (options.length === 0 || isComposing(event) || !(step || event.key === "Enter")) return false;
    event.preventDefault();
    if (step) setActiveKey(options[(active + step + options.length) % options.length].key);
    else options[active].choose();
    return true;
  };
  const isOpen = options.length > 0;
  return {
    onKeyDown,
    chooseActive: () => options[active]?.choose(),
    attributes: {
      "aria-autocomplete": "list" as const,
      "aria-controls": isOpen ? id : undefined,
      "aria-activedescendant": isOpen ? `${id}-${active}` : undefined,
    },
    list: isOpen && (
      <ul
        ref={list}
        id={id}
        class="options"
        role="listbox"
        aria-label={label}
        onMouseDown={(event: Event) => event.preventDefault()}
      >
        {options.map(({ key, content, choose }, index) => (
          <li key={key} id={`${id}-${index}`} role="option" aria-selected={index === active} onClick={choose}>
            {content}
          </li>
        ))}
      </ul>
    ),
  };
}
