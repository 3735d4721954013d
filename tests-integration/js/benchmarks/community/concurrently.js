/**
 * Maps items with a limited number of calls in progress. The results have the order of the items.
 * @template T, R
 * @param {T[]} items
 * @param {number} limit
 * @param {(item: T) => Promise<R>} action
 */
export async function mapConcurrently(items, limit, action) {
  /** @type {R[]} */
  const results = [];
  const remaining = items.entries();
  const work = async () => {
    for (const [index, item] of remaining) results[index] = await action(item);
  };
  await Promise.all(Array.from({ length: limit }, work));
  return results;
}
