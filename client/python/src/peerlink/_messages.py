"""The calls that send messages and follow them."""

import asyncio
import json
import time
import uuid
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from functools import partial
from typing import Any, Literal

from ._consumer import LOG, POLL_SECONDS, Handling
from ._durations import Duration, duration, seconds
from ._errors import NoReplyError, PeerLinkError
from ._replies import send_reply
from ._streams import Chunks, Stream
from ._tracking import wait_for_state
from ._transport import Transport, backoff, segment
from ._types import Json, Message, Recipient, Scheduled, Sent, Status

# Text, bytes, or a value that is sent as JSON.
Body = str | bytes | dict[str, Any] | list[Any]
Headers = Mapping[str, str]

PAGE_MAX = 1000


def message_path(id: str) -> str:
    conversation, _, sequence = id.rpartition("/")
    if not conversation or not sequence.isdecimal():
        raise ValueError(f"{id!r} is not a message id, such as alice~bob/17")
    return f"/conversations/{segment(conversation)}/messages/{sequence}"


def encode(body: Body) -> tuple[bytes, str]:
    if isinstance(body, str):
        return body.encode(), "text/plain; charset=utf-8"
    if isinstance(body, bytes):
        return body, "application/octet-stream"
    return json.dumps(body, ensure_ascii=False, allow_nan=False).encode(), "application/json"


def _labels(thread: int | None, mentions: Sequence[str]) -> Json:
    """Returns the parameters for a thread and mentions."""
    if isinstance(mentions, str):
        raise TypeError("mentions must be a list of names, not a string")
    if any(not name or "," in name for name in mentions):
        raise PeerLinkError("BAD_MENTIONS", "a mention is not a name", "pass each peer's name as its own element")
    return {"thread": thread, "mentions": ",".join(mentions) or None}


class MessageCalls:
    _transport: Transport
    _renews_token: bool
    _running: dict[int, Handling]

    async def _submit(
        self,
        to: str,
        body: Body,
        query: Json,
        headers: Headers | None,
        content_type: str | None,
        key: str | None,
        token: Callable[[], str] | None = None,
    ) -> Json:
        content, default_type = encode(body)
        sent_headers = {f"PeerLink-Header-{name}": value for name, value in (headers or {}).items()}
        sent_headers["Content-Type"] = content_type or default_type
        sent_headers["Idempotency-Key"] = str(uuid.uuid4()) if key is None else key
        path = f"/conversations/{segment(to)}/messages"
        return await self._transport.request(
            "POST", path, query=query, body=content, headers=sent_headers, repeatable=True, token=token
        )

    async def send(
        self,
        to: str,
        body: Body,
        *,
        headers: Headers | None = None,
        content_type: str | None = None,
        ttl: Duration | None = None,
        in_reply_to: str | None = None,
        receipts: bool = True,
        idempotency_key: str | None = None,
        order_key: str | None = None,
        thread: int | None = None,
        mentions: Sequence[str] = (),
    ) -> Sent:
        """Sends to a peer, a group or a queue, and returns once a majority of routers have stored the message.

        Jobs with the same `order_key` are leased one at a time, oldest first. `thread` replies in the thread of the message
        with that number. `mentions` has up to 50 peer names.
        """
        query = {
            "ttl": duration(ttl),
            "in_reply_to": in_reply_to,
            "receipts": None if receipts else "none",
            "order_key": order_key,
            **_labels(thread, mentions),
        }
        sent = await self._submit(to, body, query, headers, content_type, idempotency_key)
        return Sent(sent["id"], sent["recipients"])

    async def stream(
        self,
        to: str,
        chunks: Chunks,
        *,
        headers: Headers | None = None,
        content_type: str = "text/plain",
        ttl: Duration | None = None,
        in_reply_to: str | None = None,
        receipts: bool = True,
        idempotency_key: str | None = None,
        thread: int | None = None,
        mentions: Sequence[str] = (),
    ) -> Sent:
        """Sends one message whose text grows chunk by chunk, and returns once its last edit is stored.

        The call waits out rate limits and outages. If it is cancelled, if the chunks raise, or if the text outgrows the body
        limit, the message ends as aborted, and the call raises the cause. With the same `idempotency_key` and the same first
        chunk, a repeat rewrites the same message, and the earlier attempt stops with STREAM_SUPERSEDED.
        """
        query = {"ttl": duration(ttl), "in_reply_to": in_reply_to, "receipts": None if receipts else "none"}
        query |= _labels(thread, mentions)
        key = str(uuid.uuid4()) if idempotency_key is None else idempotency_key

        async def send(text: bytes, type: str) -> Sent:
            sent = await self._submit(to, text, query, headers, type, key)
            return Sent(sent["id"], sent["recipients"])

        async def edit(id: str, text: bytes, type: str, version: int, abort_stream: bool) -> Json:
            query = {"version": version, "abort_stream": abort_stream or None}
            patch = partial(self._transport.request, "PATCH", message_path(id), query=query, repeatable=True)
            return await patch(body=text, headers={"Content-Type": type})

        return await Stream(send, edit, content_type).run(chunks)

    async def schedule(
        self,
        to: str,
        body: Body,
        when: Duration | datetime,
        *,
        headers: Headers | None = None,
        content_type: str | None = None,
        ttl: Duration | None = None,
        idempotency_key: str | None = None,
        order_key: str | None = None,
        thread: int | None = None,
        mentions: Sequence[str] = (),
    ) -> Scheduled:
        """Sends after a duration, or at a time. A time without a zone is local, and one in the past means now."""
        if isinstance(when, datetime) and when.timestamp() < time.time():
            LOG.warning("%s is in the past, so the message to %s is sent now", when.astimezone().isoformat(), to)
        due = {"at": when.astimezone().isoformat()} if isinstance(when, datetime) else {"delay": duration(when)}
        query = {**due, "ttl": duration(ttl), "order_key": order_key, **_labels(thread, mentions)}
        accepted = await self._submit(to, body, query, headers, content_type, idempotency_key)
        due_at = datetime.fromisoformat(accepted["due_at"])
        return Scheduled(
            accepted["schedule"], accepted["to"], due_at, accepted["state"], accepted.get("id"), accepted.get("reason")
        )

    async def request(
        self,
        to: str,
        body: Body,
        *,
        timeout: Duration = 30,
        headers: Headers | None = None,
        content_type: str | None = None,
        idempotency_key: str | None = None,
        order_key: str | None = None,
    ) -> Message:
        """Sends a message and returns its reply, or raises `NoReplyError`. The timeout is also the time to live.

        A channel refuses a request with NO_RECIPIENTS.
        """
        query = {"ttl": duration(max(seconds(timeout), 1)), "receipts": "none", "order_key": order_key}
        # A send that asks for a delivery is refused by a channel. This one does not wait for it.
        query |= {"wait": "delivered", "timeout": "0s"}
        id = (await self._submit(to, body, query, headers, content_type, idempotency_key))["id"]
        deadline = time.monotonic() + seconds(timeout)
        answer: Json = {"state": "SENT"}
        expiries = 0
        while "reply" not in answer:
            wait = min(deadline - time.monotonic(), POLL_SECONDS)
            if wait <= 0 or answer["state"] == "FAILED" or answer.get("cancelled"):
                raise _no_reply(id, answer)
            try:
                path = message_path(id) + "/reply"
                answer = await self._transport.request("GET", path, query={"wait": duration(wait)}, wait=wait, timeout=1)
            except PeerLinkError as error:
                if error.code == "BAD_TOKEN" and self._renews_token:
                    # The expiry of a JWT ends the poll.
                    await asyncio.sleep(min(backoff(expiries, 5), max(deadline - time.monotonic(), 0)))
                    expiries += 1
                elif not error.retryable:
                    raise _no_reply(id, answer, error) from error
            except Exception as error:
                # The token function failed, which must not hide that the request was sent.
                raise _no_reply(id, answer) from error
        try:
            await self._transport.request("POST", "/replies/ack", fields={"cursor": answer["cursor"]}, repeatable=True)
        except Exception as error:
            LOG.warning("the reply to %s stays in the inbox: %s", id, error)
        return Message._of(answer["reply"])

    async def reply(self, message: Message, body: Body, *, headers: Headers | None = None) -> Sent:
        """Answers a message or a job directly to its sender. While its handler runs, the call waits out temporary refusals."""
        handling = self._running.get(id(message))
        if handling is None:
            return await self.send(message.sender, body, headers=headers, in_reply_to=message.id, receipts=False)
        query = {"in_reply_to": message.id, "receipts": "none"}
        send = partial(self._submit, message.sender, body, query, headers, None, str(uuid.uuid4()), handling.consumer.token)
        sent = await send_reply(send, message, handling)
        return Sent(sent["id"], sent["recipients"])

    async def status(self, id: str, *, after: str | None = None) -> Status:
        """Returns a message's state for up to 1,000 recipients whose names follow `after`."""
        query = {"after": after, "limit": PAGE_MAX, "cancellations": True}
        return Status._of(await self._transport.request("GET", message_path(id) + "/status", query=query))

    async def track(
        self,
        id: str,
        until: Literal["DELIVERED", "READ"] = "DELIVERED",
        *,
        peer: str | None = None,
        timeout: Duration | None = None,
    ) -> Recipient:
        """Waits until a message has reached a state for `peer`, or for its only recipient. For a job, it waits for any worker.

        Fails with MESSAGE_FAILED, MESSAGE_EXPIRED, MESSAGE_CANCELLED, RECIPIENT_LEFT or TIMEOUT, and with UNKNOWN_NAME if the
        peer is not a recipient, or NO_RECIPIENTS in a channel. It polls the status, and waits out outages.
        """
        if until not in ("DELIVERED", "READ"):
            raise ValueError(f"until must be DELIVERED or READ, not {until!r}")
        limit = None if timeout is None else seconds(timeout)
        if limit is not None and limit <= 0:
            raise ValueError("timeout must be positive")
        return await wait_for_state(partial(self._recipients, id), id, until, peer, limit)

    async def _recipients(self, id: str, after: str | None) -> Status:
        status = await self.status(id, after=after)
        if not status.recipients and not status.job and after is None and await self._is_channel(id.rpartition("/")[0]):
            message = f"{id} is in a channel, so it has no recipients"
            raise PeerLinkError("NO_RECIPIENTS", message, "use a group if you need receipts")
        return status

    async def _is_channel(self, name: str) -> bool:
        try:
            return bool((await self._transport.request("GET", f"/groups/{segment(name)}")).get("channel"))
        except PeerLinkError as error:
            if error.retryable:
                raise
            return False

    async def cancel(self, id: str) -> Status:
        """Cancels a message or a job for the recipients that have not confirmed it."""
        return Status._of(await self._transport.request("POST", message_path(id) + "/cancel", repeatable=True))

    async def retract(self, id: str) -> Status:
        """Cancels a message, and removes its content from the history."""
        return Status._of(await self._transport.request("DELETE", message_path(id), repeatable=True))

    async def mark_read(
        self, name: str, *, up_to: int | None = None, thread: int | None = None, keep_threads: bool = False
    ) -> None:
        """Marks the confirmed messages of a conversation as read. In a channel, the default is its last message.

        `thread` marks only that thread. With `keep_threads`, the replies in followed threads stay unread.
        """
        fields = {"up_to": up_to, "thread": thread, "threads": "keep" if keep_threads else None}
        await self._transport.request("POST", f"/conversations/{segment(name)}/read", fields=fields, repeatable=True)

    async def cancel_schedule(self, to: str, schedule: str) -> None:
        """Cancels a schedule. Fails with ALREADY_SENT if its message was sent."""
        await self._transport.request("DELETE", f"/conversations/{segment(to)}/scheduled/{segment(schedule)}", repeatable=True)


def _no_reply(id: str, answer: Json, refusal: PeerLinkError | None = None) -> NoReplyError:
    state = "CANCELLED" if answer.get("cancelled") else answer["state"]
    error = (
        NoReplyError("REQUEST_FAILED", answer.get("reason", ""), "fix the cause before you repeat the request", problem=answer)
        if state == "FAILED"
        else NoReplyError("NO_REPLY", f"no reply arrived; the request is {state}", _no_reply_hint(state), problem=answer)
    )
    if refusal and refusal.code == "SUSPENDED":
        error = NoReplyError(refusal.code, refusal.message, refusal.hint, problem=refusal.problem)
    error.id, error.state = id, state
    return error


def _no_reply_hint(state: str) -> str:
    if state in ("DELIVERED", "READ"):
        return "the handler must call reply; its return value is not sent"
    if state in ("CANCELLED", "LEFT"):
        return "send a new request if you still need a reply"
    return "check that the recipient or a worker is running, or use a longer timeout"
