/** Returns a source of repeatable random choices. */
export function randomOf(seed: number) {
  let state = seed;
  const below = (bound: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % bound;
  };
  const pick = <T>(choices: readonly T[]) => choices[below(choices.length)];
  const some = <T>(most: number, create: () => T) => Array.from({ length: 1 + below(most) }, create);
  return { below, pick, some };
}
