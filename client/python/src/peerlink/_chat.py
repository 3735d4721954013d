"""The calls for a conversation's history, and for edits, reactions and mutes."""

from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Literal

from ._durations import Duration, seconds
from ._errors import PeerLinkError
from ._messages import PAGE_MAX, Body, encode, message_path
from ._transport import Transport, segment
from ._types import Message, Page


def _reaction_path(id: str, key: str) -> str:
    # URL normalization would turn these into the path of the message, on which DELETE is a retraction.
    if key in ("", ".", ".."):
        raise ValueError(f"{key!r} cannot be the key of a reaction")
    return f"{message_path(id)}/reactions/{segment(key)}"


class ChatCalls:
    _transport: Transport

    async def history(
        self,
        name: str,
        *,
        before: int | None = None,
        limit: int | None = None,
        after: int | None = None,
        states: bool = False,
        thread: int | Literal["none"] | None = None,
        mentions: Literal["me"] | None = None,
        max_body: int | None = None,
    ) -> list[Message]:
        """Returns the latest messages, or the first ones `after` a number, oldest first: `limit` of them, or else one page.

        `thread` selects the replies to the root with that number, or with "none" the messages that are not replies.
        `mentions="me"` selects the messages that mention this peer or reply to its messages.
        `max_body` omits each body that has more bytes and is neither text nor JSON. The method `body` reads it.
        """
        messages: list[Message] = []
        while True:
            size = limit and min(limit - len(messages), PAGE_MAX)
            page = await self.history_page(
                name, before=before, after=after, limit=size, states=states, thread=thread, mentions=mentions, max_body=max_body
            )
            messages = page.messages + messages if after is None else messages + page.messages
            if len(messages) >= (limit or 1) or not page.more or not (page.messages or page.next):
                return messages
            if after is None:
                before = page.next or messages[0].sequence
            else:
                after = page.next or messages[-1].sequence

    async def history_page(
        self,
        name: str,
        *,
        before: int | None = None,
        limit: int | None = None,
        after: int | None = None,
        states: bool = False,
        thread: int | Literal["none"] | None = None,
        mentions: Literal["me"] | None = None,
        max_body: int | None = None,
    ) -> Page:
        """Like `history`, but returns one page with its revision."""
        query = {
            "before": before,
            "after": after,
            "limit": limit,
            "states": states or None,
            "thread": thread,
            "mentions": mentions,
            "max_body": max_body,
        }
        return Page._of(await self._transport.request("GET", f"/conversations/{segment(name)}/messages", query=query))

    async def message(self, id: str, *, states: bool = False, max_body: int | None = None) -> Message:
        """Returns one stored message. Fails with UNKNOWN_MESSAGE."""
        query = {"states": states or None, "max_body": max_body}
        return Message._of(await self._transport.request("GET", message_path(id), query=query))

    async def body(self, id: str) -> bytes:
        """Downloads a message's body. Fails with UNKNOWN_MESSAGE, also after a retraction."""
        return bytes((await self._transport.request("GET", f"{message_path(id)}/body", download=True))["body"])

    async def changes(self, name: str, since: str, *, limit: int | None = None, max_body: int | None = None) -> Page:
        """Returns the messages retracted, edited, reacted to or replied to since a revision. After REVISION_EXPIRED, reload."""
        query = {"since": since, "limit": limit, "max_body": max_body}
        return Page._of(await self._transport.request("GET", f"/conversations/{segment(name)}/changes", query=query))

    async def edit(self, id: str, body: Body, *, content_type: str | None = None, version: int | None = None) -> datetime | None:
        """Replaces the body of this peer's message, and returns its `edited_at`. Fails with NOT_EDITABLE.

        Text and bytes keep the message's content type by default, but text that cannot be of that type becomes
        text/plain. A dict or a list makes it application/json. The message keeps its headers.
        The routers ignore an edit whose `version` is not above the message's, so a late request cannot undo a newer edit.
        """
        content, default_type = encode(body)
        given = content_type or (None if isinstance(body, str | bytes) else default_type)
        query = {"version": version}
        patch = partial(self._transport.request, "PATCH", message_path(id), query=query, body=content, repeatable=True)
        try:
            edited = await patch(headers={"Content-Type": given} if given else {})
        except PeerLinkError as error:
            if given or error.code != "BAD_CONTENT_TYPE":
                raise
            # A text type cannot describe bytes that are not text.
            edited = await patch(headers={"Content-Type": default_type})
        return datetime.fromisoformat(edited["edited_at"]) if edited["edited_at"] else None

    async def react(self, id: str, key: str) -> None:
        """Adds this peer's reaction. A key has 1 to 64 bytes without spaces, such as an emoji."""
        await self._transport.request("PUT", _reaction_path(id, key), repeatable=True)

    async def unreact(self, id: str, key: str, *, all: bool = False) -> None:
        """Removes this peer's reaction if there is one. With `all`, a group's owner or admin removes every peer's."""
        query = {"all": "true" if all else None}
        await self._transport.request("DELETE", _reaction_path(id, key), query=query, repeatable=True)

    async def mute(self, name: str, *, until: Duration | datetime | None = None, except_mentions: bool = False) -> None:
        """Stops the posts of `notify` webhooks for a conversation: for a duration, until a time, or until `unmute`.

        With `except_mentions`, mentions and replies to this peer's messages still cause posts.
        """
        if until is not None and not isinstance(until, datetime):
            until = datetime.now(UTC) + timedelta(seconds=seconds(until))
        fields = {"until": until and until.astimezone(UTC).isoformat(), "except": "mentions" if except_mentions else None}
        await self._transport.request("PUT", f"/conversations/{segment(name)}/mute", fields=fields, repeatable=True)

    async def unmute(self, name: str) -> None:
        """Ends a conversation's mute."""
        await self._transport.request("DELETE", f"/conversations/{segment(name)}/mute", repeatable=True)
