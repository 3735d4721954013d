// The header `attachments`, for the back end and the page. See docs/large-files.md.

export interface Attachment {
  key: string;
  name: string;
  type: string;
  size: number;
  width?: number;
  height?: number;
}

export const ATTACHMENTS_MAX = 10;

const isDimension = (value: unknown) =>
  value === undefined || (Number.isInteger(value) && Number(value) > 0);

function isAttachment(entry: unknown): entry is Attachment {
  const { key, name, type, size, width, height } = Object(entry) as Attachment;
  return (
    [key, name, type].every((text) => typeof text === "string") &&
    Number.isInteger(size) &&
    size >= 0 &&
    [width, height].every(isDimension)
  );
}

/** The routers do not check the header, so a malformed one counts as empty. */
export function attachmentsOf(headers?: Record<string, string>): Attachment[] {
  try {
    const list: unknown = JSON.parse(headers?.attachments ?? "[]");
    const fits = Array.isArray(list) && list.length <= ATTACHMENTS_MAX;
    return fits && list.every(isAttachment) ? list : [];
  } catch {
    return [];
  }
}
