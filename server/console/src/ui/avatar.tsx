const hueOf = (name: string) =>
  [...name].reduce((hue, character) => (hue * 47 + character.charCodeAt(0) * 13) % 360, 0);

export function Avatar({ name, online }: { name: string; online?: boolean }) {
  return (
    <span class="avatar" style={{ "--hue": String(hueOf(name)) }}>
      <span aria-hidden="true">{name[0].toUpperCase()}</span>
      {online && <span class="online" role="img" aria-label="online" />}
    </span>
  );
}
