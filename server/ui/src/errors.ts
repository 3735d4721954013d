import { PeerLinkError } from "peerlink";
import { capitalized } from "./format.ts";

type Describer = (error: unknown) => string;

/** The routers' own words, which an operator needs. */
let describer: Describer = (error) => {
  const message = capitalized(error instanceof Error ? error.message : String(error));
  return error instanceof PeerLinkError && error.hint ? `${message}. ${capitalized(error.hint)}` : message;
};

/** Returns the sentence that this page shows for an error. */
export const describe: Describer = (error) => describer(error);

/** Replaces the sentences on this page. */
export function describeWith(replacement: Describer) {
  describer = replacement;
}

/** Returns the fields that classify an error. Each is undefined unless the error has it. */
export const detailsOf = (error: unknown): Partial<PeerLinkError> => (typeof error === "object" && error) || {};

/** Whether a request that failed with this error may succeed when it is repeated. */
export function isTemporary(error: unknown) {
  const { retryable, code } = detailsOf(error);
  return retryable === true || code === "OUTCOME_UNKNOWN";
}
