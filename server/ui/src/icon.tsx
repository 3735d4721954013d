const circle = (x: number, y: number, r: number) =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;

/** Strokes on a grid of 24 by 24. */
const PATHS: Record<string, string> = {
  chat: "M6 4h12a3 3 0 0 1 3 3v7a3 3 0 0 1-3 3h-7l-5 4v-4a3 3 0 0 1-3-3V7a3 3 0 0 1 3-3",
  cluster: `${circle(12, 5.5, 2.5)}${circle(5, 18, 2.5)}${circle(19, 18, 2.5)}M10.7 7.8 6.3 15.7M13.3 7.8l4.4 7.9M7.5 18h9`,
  trace: `${circle(6, 6, 2)}${circle(6, 18, 2)}M6 8v8M12 6h8M12 12h5M12 18h8`,
  queues: "M4 14h16v6H4zM6 10h12M8 6h8",
  peers: `${circle(9, 8, 3.5)}M2.5 20a6.5 6 0 0 1 13 0M16 4.8a3.5 3.5 0 0 1 0 6.4M18 14.6a6 6 0 0 1 3.5 5.4`,
  groups: `${circle(12, 8, 3)}M6.5 19.5a5.5 5 0 0 1 11 0${circle(4.5, 10.5, 1.8)}${circle(19.5, 10.5, 1.8)}M1.5 18a3.5 3.5 0 0 1 3-3M22.5 18a3.5 3.5 0 0 0-3-3`,
  theme: `${circle(12, 12, 8.5)}M12 3.5v17M12 9h8M12 15h8`,
  lock: "M6 11h12v9H6zM8.5 11V7.5a3.5 3.5 0 0 1 7 0V11",
  leave: "M10 4H5v16h5M10 12h10M16 8l4 4-4 4",
  plus: "M12 5v14M5 12h14",
  close: "M6 6l12 12M18 6 6 18",
  back: "M15 5l-7 7 7 7",
  down: "M5 9l7 7 7-7",
  send: "M12 19V5M6 11l6-6 6 6",
  reply: "M9 6 4 11l5 5M4 11h10a6 6 0 0 1 6 6v1",
  search: `${circle(10.5, 10.5, 6.5)}M15.5 15.5 20 20`,
  alert: `${circle(12, 12, 9)}M12 7.5v5.5M12 16.5v.01`,
  clock: `${circle(12, 12, 8)}M12 8v4l3 2`,
  check: "M5 12.5 10 17.5 19.5 7",
  checks: "M1.5 12.5 6.5 17.5 16 7M12 16.5l1 1L22.5 7",
  hash: "M10 4 8 20M16 4l-2 16M5 9h15M4 15h15",
  cancel: `${circle(12, 12, 8)}M6.4 6.4l11.2 11.2`,
  trash: "M4 7h16M9 7V4h6v3M6.5 7l1 13h9l1-13M10.5 11v5M13.5 11v5",
  settings: `${circle(9, 7, 2.5)}${circle(15, 17, 2.5)}M4 7h2.5M11.5 7H20M4 17h8.5M17.5 17H20`,
  edit: "M4 20l1-4L16 5l3 3L8 19zM14 7l3 3",
  react: `${circle(12, 12, 8.5)}M9 10v.01M15 10v.01M8.5 14a4 4 0 0 0 7 0`,
  bell: "M4 17h16M6 17v-6a6 6 0 0 1 12 0v6M10 20h4",
  muted: "M4 17h13M6 17v-6l.7-3M10 5.3a6 6 0 0 1 8 5.7v2M10 20h4M3.5 3.5l17 17",
  work: "M8 5v14l11-7z",
  more: `${circle(5.5, 12, 0.7)}${circle(12, 12, 0.7)}${circle(18.5, 12, 0.7)}`,
  at: `${circle(12, 12, 3.5)}M15.5 8.5v5a2.5 2.5 0 0 0 5 0V12a8.5 8.5 0 1 0-3.5 6.9`,
  attach: "M20 11.5 12 19.5a5 5 0 0 1-7-7l8-8a3.3 3.3 0 0 1 4.7 4.7l-8 8a1.7 1.7 0 0 1-2.4-2.4L14.5 7.5",
  file: "M6 3h8l4 4v14H6zM14 3v4h4",
  link: "M10 14a4 4 0 0 0 5.7 0l3-3A4 4 0 0 0 13 5.3l-1 1M14 10a4 4 0 0 0-5.7 0l-3 3a4 4 0 0 0 5.7 5.7l1-1",
  copy: "M9 9h11v11H9zM15 9V4H4v11h5",
  phone: "M8 3h8a1.5 1.5 0 0 1 1.5 1.5v15A1.5 1.5 0 0 1 16 21H8a1.5 1.5 0 0 1-1.5-1.5v-15A1.5 1.5 0 0 1 8 3M11 18h2",
  compose: "M11 5H5v14h14v-6M10 14l.7-3.2L18 3.5 20.5 6l-7.3 7.3z",
};

export function Icon({ name }: { name: string }) {
  return (
    <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}

export function IconButton({
  icon,
  label,
  disabled,
  class: extra = "",
  onClick,
}: {
  icon: string;
  label: string;
  disabled?: boolean;
  class?: string;
  onClick: (event: MouseEvent) => void;
}) {
  return (
    <button
      type="button"
      class={`icon-button ${extra}`}
      title={label}
      aria-label={label}
      disabled={disabled}
      onClick={onClick}
    >
      <Icon name={icon} />
    </button>
  );
}
