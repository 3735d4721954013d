import { HttpApi, PeerLinkError } from "peerlink";

export interface Site {
  cluster: string;
  /** This page's router first, then the routers to fail over to. */
  urls: string[];
  registration: string;
  bodyBytesMax: number;
  operatorTokenNeeded: boolean;
}

interface Info {
  cluster: string;
  urls: string[];
  registration: string;
  body_bytes: number;
  operator_token_needed: boolean;
}

/** Reads the settings of the router at `home`. */
export async function loadSite(home: string): Promise<Site> {
  const info = await loadInfo(home);
  return {
    cluster: info.cluster,
    urls: [...new Set([home, ...info.urls])],
    registration: info.registration,
    bodyBytesMax: info.body_bytes,
    operatorTokenNeeded: info.operator_token_needed,
  };
}

/**
 * The first attempt omits the browser's credentials. It reveals a proxy with Basic authentication, which would
 * otherwise ask for its password at every request that has a token. A proxy that needs a cookie or a client certificate
 * accepts the second attempt.
 */
async function loadInfo(home: string) {
  const load = (credentials: RequestCredentials) =>
    new HttpApi({ url: home, fetch: (url, options) => fetch(url, { ...options, credentials }) }).request<Info>(
      "GET",
      "/v1/info",
    );
  try {
    return await load("omit");
  } catch (error) {
    if (error instanceof PeerLinkError && error.code === "PROXY_REFUSED") throw error;
    return load("same-origin");
  }
}
