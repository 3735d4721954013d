import type { ComponentChildren } from "preact";
import { parsePlain } from "../model/markup.ts";
import { renderParts } from "./markdown.tsx";

/** Marks the mentions and the search terms in a piece of text. */
export type Decorate = (text: string) => ComponentChildren;

/** Renders text that is not Markdown, such as imported messages: only its links and its code. */
export const renderPlain = (text: string, decorate: Decorate, mark = decorate) =>
  renderParts(parsePlain(text), decorate, mark);
