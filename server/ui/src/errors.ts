import { PeerLinkError } from "peerlink";
import { capitalized } from "./format.ts";

export type Describer = (error: unknown) => string;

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
