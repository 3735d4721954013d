const PAGE = 100;

/**
 * Finds a queue in a list of queues, which is sorted by name.
 * @template {{queue: string}} Q
 * @param {(query: {after?: string, limit: number}) => Promise<{queues: Q[], more: boolean}>} list
 * @param {string} name a valid name
 * @returns {Promise<Q | undefined>}
 */
export async function findQueue(list, name) {
  // A name's prefix sorts before it.
  for (let after = name.slice(0, -1); ; ) {
    const { queues, more } = await list({ after: after || undefined, limit: PAGE });
    const next = queues.find(({ queue }) => queue >= name);
    if (next || !more) return next?.queue === name ? next : undefined;
    after = queues[queues.length - 1].queue;
  }
}
