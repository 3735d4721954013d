// The parts of a page's address that carry a sign-in.

const LINK_PARAMETER = "sign-in";
/** What a provider adds to the redirect address. The last four are Google's. */
const RETURN_PARAMETERS = ["code", "state", "iss", "session_state", "error", "error_description", "error_uri", "scope", "authuser", "hd", "prompt"];

/**
 * Builds a sign-in link. The secret is in the fragment, which a browser sends to no server.
 * @param {string | URL} page
 * @param {string} secret
 */
export function signInUrl(page, secret) {
  if (typeof secret !== "string" || !secret) throw new TypeError("secret must be the secret of a link");
  const url = new URL(page);
  url.hash = String(new URLSearchParams({ [LINK_PARAMETER]: secret }));
  return url.href;
}

/**
 * Returns the secret of a sign-in link, or undefined for any other address.
 * @param {string | URL} url
 */
export function signInSecret(url) {
  return new URLSearchParams(new URL(url).hash.slice(1)).get(LINK_PARAMETER) || undefined;
}

/**
 * Removes a link's secret and a provider's response from an address, for `history.replaceState`.
 * @param {string | URL} url
 */
export function withoutSignIn(url) {
  const plain = new URL(url);
  if (signInSecret(plain)) plain.hash = "";
  if (providerResponse(plain)) RETURN_PARAMETERS.forEach((name) => plain.searchParams.delete(name));
  return plain.href;
}

/**
 * Reads the address to which a provider has returned the browser.
 * @param {string | URL} url
 * @returns {{state: string, code?: string, error?: string, iss?: string} | undefined}
 */
export function providerResponse(url) {
  const { searchParams } = new URL(url);
  const [state, code, error, iss] = ["state", "code", "error", "iss"].map((name) => searchParams.get(name) || undefined);
  return state && (code || error) ? { state, code, error, iss } : undefined;
}
