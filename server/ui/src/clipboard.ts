/** Copies a text, and returns `done` or the sentence that explains why it could not. */
export async function copyText(text: string, done: string) {
  try {
    await navigator.clipboard.writeText(text);
    return done;
  } catch {
    return "Your browser does not allow copying here. Select the text, and copy it yourself.";
  }
}
