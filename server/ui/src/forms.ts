/** Stops the browser from submitting the form, and returns its fields without surrounding white space. */
export function fieldsOf(event: SubmitEvent): Record<string, string> {
  event.preventDefault();
  const data = new FormData(event.target as HTMLFormElement);
  return Object.fromEntries([...data].map(([name, value]) => [name, String(value).trim()]));
}

export const valueOf = (event: Event) => (event.target as HTMLInputElement).value;

/**
 * Whether the key belongs to an input method. Safari ends the composition before it reports the Enter that confirms it.
 */
export const isComposing = (event: KeyboardEvent) => event.isComposing || event.keyCode === 229;

/** A phone's keyboard covers the screen, and its Enter key breaks a line. */
export const hasKeyboard = () => matchMedia("(hover: hover), (pointer: fine), (pointer: none)").matches;
