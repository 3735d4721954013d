import { html } from "htm/preact";
import { Icon } from "./icon.js";

/** A hue that depends only on the name. */
export function hueOf(/** @type {string} */ name) {
  return [...name].reduce((hue, character) => (hue * 47 + character.charCodeAt(0) * 13) % 360, 0);
}

/** @param {{name: string, group?: boolean, icon?: string, online?: boolean}} props */
export function Avatar({ name, group, icon = "hash", online }) {
  return html`
    <span class=${group ? "avatar group" : "avatar"} style=${{ "--hue": String(hueOf(name)) }}>
      ${group ? html`<${Icon} name=${icon} />` : html`<span aria-hidden="true">${name.charAt(0).toUpperCase()}</span>`}
      ${online && html`<span class="online" role="img" aria-label="online" />`}
    </span>
  `;
}
