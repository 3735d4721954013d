const REPORTED_MAX = 100;

/** @type {Set<string>} */
const reported = new Set();

/**
 * Warns once about each option that a function does not know. It does not throw or call `onError`, which may end the program.
 * @param {string} owner the function's name
 * @param {object} unknown the options that remain after the function has taken its own
 */
export function reportUnknown(owner, unknown) {
  for (const [name, value] of Object.entries(unknown)) {
    if (value === undefined || reported.size >= REPORTED_MAX) continue;
    const warning = `PeerLink: ${owner} ignores the unknown option ${JSON.stringify(name.slice(0, 100))}`;
    if (!reported.has(warning)) console.warn(warning);
    reported.add(warning);
  }
}
