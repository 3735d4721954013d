/**
 * Returns a function that calls Matrix' client API, and resolves to the JSON of the response.
 * @param {string} url
 * @param {string} [token]
 * @param {typeof fetch} send
 * @returns {(method: string, path: string, body?: object) => Promise<any>}
 */
export function matrixApi(url, token, send = fetch) {
  return async (method, path, body) => {
    const headers = new Headers(token ? { Authorization: `Bearer ${token}` } : {});
    const response = await send(`${url}/_matrix/client/v3/${path}`, { method, headers, body: body && JSON.stringify(body) });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path} failed: ${text}`);
    return JSON.parse(text);
  };
}
