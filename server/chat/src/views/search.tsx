import { describe, detailsOf, isTemporary } from "@peerlink/ui/errors.ts";
import { counted } from "@peerlink/ui/format.ts";
import { fieldsOf } from "@peerlink/ui/forms.ts";
import { useOwned, useStore } from "@peerlink/ui/hooks.ts";
import { Empty, Failure } from "@peerlink/ui/states.tsx";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { useChat } from "../context.ts";
import { MessageSearch } from "../model/search.ts";
import { MessageCard, Page } from "./page.tsx";

const HITS_MAX = 300;

export function SearchView({ query = "", within }: { query?: string; within?: string }) {
  const { session, navigation, host } = useChat();
  const input = useRef<HTMLInputElement>(null);
  // The choice stays on offer after the user has switched to all conversations.
  const [room] = useState(within);
  useLayoutEffect(() => {
    if (input.current) input.current.value = query;
    if (!query) input.current?.focus();
  }, [query]);
  const show = (scope: string | undefined) =>
    navigation.go({ view: "search", query: input.current?.value.trim(), within: scope });
  const onSubmit = (event: SubmitEvent) =>
    navigation.go({ view: "search", query: fieldsOf(event).query, within }, { replace: !query });
  const toolbar = (
    <>
      <form class="row" role="search" onSubmit={onSubmit}>
        <input
          ref={input}
          name="query"
          type="search"
          maxlength={256}
          aria-label="Search for"
          placeholder="Search messages"
          autocomplete="off"
          enterkeyhint="search"
        />
        <button class="button primary">Search</button>
      </form>
      {room && !host.room && (
        <div class="choice" role="group" aria-label="Where to search">
          <button aria-pressed={within === room} onClick={() => show(room)}>
            <bdi>{session.titleOf(room)}</bdi>
          </button>
          <button aria-pressed={!within} onClick={() => show(undefined)}>
            Everywhere
          </button>
        </div>
      )}
    </>
  );
  return (
    <Page icon="search" title="Search" toolbar={toolbar}>
      {query ? (
        <Results key={`${within} ${query}`} query={query} within={host.room ?? within} />
      ) : (
        <Empty icon="search" title="Find a message">
          <p>All words must occur. Put a "phrase in quotes", or end a word with * to match its start.</p>
        </Empty>
      )}
    </Page>
  );
}

function Results({ query, within }: { query: string; within?: string }) {
  const { session } = useChat();
  const search = useStore(useOwned(() => new MessageSearch(session, query, within), []));
  const { hits, hasMore, searching, omitted, error, more } = search;
  const { connected } = useStore(session);
  useLayoutEffect(() => void (connected && isTemporary(error) && more()), [connected]);
  if (detailsOf(error).code === "BAD_QUERY") return <Empty icon="search" title={describe(error)} />;
  const summary = searching
    ? "Searching…"
    : `${counted(hits.length, "message")}${hasMore ? " so far" : ""}${omitted ? ", in your most recent conversations" : ""}`;
  return (
    <>
      <p class="muted" role="status">
        {!error && (searching || hits.length > 0) && summary}
      </p>
      <ol class="cards" aria-label="Results">
        {hits.map((message) => (
          <MessageCard key={message.id} message={message} query={query} />
        ))}
      </ol>
      {error ? <Failure error={error} retry={more} /> : null}
      {!error && !searching && hits.length === 0 && (
        <Empty icon="search" title="Nothing found">
          <p>Try fewer words, or end a word with * to match its start.</p>
        </Empty>
      )}
      {!error &&
        !searching &&
        hasMore &&
        (hits.length < HITS_MAX ? (
          <button class="button" onClick={more}>
            Show older results
          </button>
        ) : (
          <p class="muted">Add a word to find older messages.</p>
        ))}
    </>
  );
}
