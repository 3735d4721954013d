import { html } from "htm/preact";
import { Icon } from "./icon.js";

/** A hue that depends only on the name. */
export function hueOf(/** @type {string} */ name) {
  return [...name].reduce((hue, character) => (hue * 47 + character.charCodeAt(0) * 13) % 360, 0);
}

/** @param {{name: string, label?: string, group?: boolean, icon?: string, online?: boolean}} props */
export function Avatar({ name, label, group, icon = "hash", online }) {
  return html`
    <span class=${group ? "avatar group" : "avatar"} style=${{ "--hue": String(hueOf(name)) }}>
      ${group ? html`<${Icon} name=${icon} />` : html`<span aria-hidden="true">${[...(label || name)][0]?.toUpperCase()}</span>`}
      ${online && html`<span class="online" role="img" aria-label="online" />`}
    </span>
  `;
}

/**
 * A display name is not unique, so the name follows it.
 * @param {string} name
 * @param {string} [displayName]
 */
export function named(name, displayName) {
  return displayName ? html`<span class="named" title=${name}><bdi>${displayName}</bdi> <small>${name}</small></span>` : name;
}
