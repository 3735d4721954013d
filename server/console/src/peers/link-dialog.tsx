import { counted } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import { useState } from "preact/hooks";
import { createLinks } from "../model/access.ts";
import type { Operator } from "../model/operator.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Choice, Secret, VERBATIM } from "../ui/forms.tsx";

/** Creates a sign-in link for `peer`, or else for a user or for new users as the operator chooses. */
export function LinkDialog({
  operator,
  issuers,
  peer,
  onCreated,
  onClose,
}: {
  operator: Operator;
  issuers: string[];
  peer?: string;
  onCreated: () => void;
  onClose: () => void;
}) {
  const [kind, setKind] = useState("user");
  const [created, setCreated] = useState({ label: "", url: "" });
  const create = useAction(async (event: SubmitEvent) => {
    const { issuer = issuers[0], subject = peer ?? "", uses, page, ttl } = fieldsOf(event);
    const whom = kind === "user" ? { subjects: [subject] } : { new_users: Number(uses) };
    const [link] = (await createLinks(operator, { issuer, ttl, ...whom })).links;
    const label = link.name
      ? `This link signs in ${link.display_name || subject}.`
      : `This link creates ${counted(link.uses_left, "new user")}.`;
    setCreated({ label, url: `${page}#sign-in=${link.secret}` });
    onCreated();
  });
  const whom = (
    <>
      <Choice label="For" options={{ user: "An existing user", new: "New users" }} value={kind} onChange={setKind} />
      <div class="row fields">
        <label>
          Issuer
          <select name="issuer">
            {issuers.map((name) => (
              <option value={name}>{name}</option>
            ))}
          </select>
        </label>
        {kind === "user" ? (
          <label key="user">
            User
            <input name="subject" required autofocus placeholder="Email address or name" {...VERBATIM} />
          </label>
        ) : (
          <label key="new">
            Number of users
            <input name="uses" type="number" required min="1" max="1000" defaultValue="1" />
          </label>
        )}
      </div>
    </>
  );
  return (
    <Dialog title="Create a sign-in link" onClose={onClose}>
      {created.url ? (
        <Secret label={created.label} value={created.url} />
      ) : (
        <form class="stack" onSubmit={create.run}>
          {!peer && whom}
          <label>
            Page that the link opens
            <input
              name="page"
              type="url"
              required
              pattern="https?://[^#]+"
              title="An http or https address without #"
              defaultValue={new URL("chat/", location.href).href}
              {...VERBATIM}
            />
          </label>
          <label>
            Valid for
            <select name="ttl">
              <option value="7d">7 days</option>
              <option value="30d">30 days</option>
              <option value="1d">1 day</option>
              <option value="1h">1 hour</option>
            </select>
          </label>
          <ErrorNote error={create.error} />
          <div class="row end">
            <button class="button primary" disabled={create.busy}>
              Create
            </button>
          </div>
        </form>
      )}
    </Dialog>
  );
}
