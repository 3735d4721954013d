import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useAction } from "@peerlink/ui/hooks.ts";
import { ErrorNote } from "@peerlink/ui/states.tsx";
import type { ComponentChildren } from "preact";
import type { Operator } from "./model/operator.ts";
import { Empty } from "./ui/states.tsx";

/** Shows its children to an operator, and a sign-in form to anyone else. */
export function OperatorOnly({ operator, children }: { operator: Operator; children: ComponentChildren }) {
  return operator.admitted ? children : <OperatorSignIn key={operator.version} operator={operator} />;
}

function OperatorSignIn({ operator }: { operator: Operator }) {
  const signIn = useAction((event: SubmitEvent) => operator.signIn(fieldsOf(event).link));
  return (
    <>
      <h1 class="visually-hidden">Operator sign-in</h1>
      <Empty icon="lock" title="This view is for operators">
        <p>Run this command with an operator's key, then open the link that it prints.</p>
        <pre class="command">peerlink console --operator NAME</pre>
        <form class="row" onSubmit={signIn.run}>
          <input
            name="link"
            type="password"
            aria-label="Sign-in link or operator token"
            placeholder="Or paste the link here"
            required
          />
          <button class="button primary" disabled={signIn.busy}>
            Sign in
          </button>
        </form>
        <ErrorNote error={signIn.error ?? operator.refusal} />
      </Empty>
    </>
  );
}
