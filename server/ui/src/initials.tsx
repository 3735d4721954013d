/** Returns the hue of a person's avatar. */
export const hueOf = (name: string) =>
  [...name].reduce((hue, character) => (hue * 47 + character.charCodeAt(0) * 13) % 360, 0);

export function Initials({
  name,
  seed,
  size,
  online,
}: {
  name: string;
  seed: string;
  size?: "small" | "large";
  online?: boolean;
}) {
  const letters = (name.match(/(?<!\S)[\p{L}\p{N}]/gu) ?? []).slice(0, size === "small" ? 1 : 2);
  return (
    <span
      class={`avatar ${size ?? ""}`}
      style={{ "--hue": String(hueOf(seed)) }}
      data-initials={letters.join("").toUpperCase()}
    >
      {online && <span class="online" role="img" aria-label="online" />}
    </span>
  );
}
