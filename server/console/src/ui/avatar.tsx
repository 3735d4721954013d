import { hueOf } from "@peerlink/ui/initials.tsx";

export function Avatar({ name, online }: { name: string; online?: boolean }) {
  return (
    <span class="avatar" style={{ "--hue": String(hueOf(name)) }}>
      <span aria-hidden="true">{name[0].toUpperCase()}</span>
      {online && <span class="online" role="img" aria-label="online" />}
    </span>
  );
}
