export { connect, PeerLinkClient } from "./client.js";
export { PeerLinkError } from "./errors.js";
export { HttpApi } from "./http.js";

/** @typedef {import("./options.js").Options} Options */
/** @typedef {import("./messages.js").Message} Message */
/** @typedef {import("./messages.js").Receipt} Receipt */
/** @typedef {import("./messages.js").SendOptions} SendOptions */
/** @typedef {import("./messages.js").Sent} Sent */
