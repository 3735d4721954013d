import type { State } from "peerlink";
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { Orders } from "./Orders";
import { logIn, type Session } from "./session";
import "./style.css";

function App() {
  const [session, setSession] = useState<Session>();
  const [state, setState] = useState<State>();
  const [error, setError] = useState<Error>();
  // A second login would replace the session, and leave the first user's chat open in it.
  const [entering, setEntering] = useState(false);

  if (session && state !== "closed")
    return <Orders session={session} offline={state === "reconnecting"} />;

  function enter(user: string) {
    setSession(undefined);
    setError(undefined);
    setEntering(true);
    void logIn(user, { onState: setState, onError: setError })
      .then(setSession, setError)
      .finally(() => setEntering(false));
  }

  return (
    <main className="login">
      <h1>Market</h1>
      <p>Open this page in two windows, and log in as both users.</p>
      <button
        className="primary"
        disabled={entering}
        onClick={() => enter("alice")}
      >
        Alice, the buyer
      </button>
      <button
        className="primary"
        disabled={entering}
        onClick={() => enter("bob")}
      >
        Bob, the seller
      </button>
      {error && <p role="alert">Logged out: {error.message}</p>}
    </main>
  );
}

createRoot(document.getElementById("root")!).render(
  <StrictMode>
    <App />
  </StrictMode>,
);
