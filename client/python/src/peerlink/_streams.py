"""Writes a message whose text grows: a send with the first chunk, and then paced edits."""

import asyncio
import re
import time
from collections.abc import AsyncIterable, AsyncIterator, Awaitable, Callable, Iterable
from contextlib import suppress
from functools import partial
from typing import TypeVar

from ._consumer import LOG
from ._errors import PeerLinkError
from ._transport import backoff
from ._types import Json, Sent

T = TypeVar("T")

Chunks = AsyncIterable[str] | Iterable[str]
# Takes the text and the content type.
Send = Callable[[bytes, str], Awaitable[Sent]]
# Takes the message's id, the text, the content type, the version, and whether to abort the stream with its stored text.
Edit = Callable[[str, bytes, str, int, bool], Awaitable[Json]]

_INTERVAL_SECONDS = 0.25
# A third of the silence after which a timeline shows a stream as interrupted.
_KEEP_ALIVE_SECONDS = 10.0
_VERSIONS_PER_MS = 1_000
_BYTES_PER_SECOND = 64 << 10
# No router accepts a larger body. One with a lower limit refuses the edit.
_BODY_BYTES_MAX = 1 << 20
# How long an aborted stream waits out an outage to record its end.
_ABORT_TIMEOUT_SECONDS = 60
_CONTENT_TYPE_LENGTH_MAX = 127 - len("; stream=aborted")
_QUOTED = r'"(?:[^"\\]|\\.)*"'
# The first branch keeps another parameter's quoted value.
_OWN_PARAMETERS = re.compile(rf"({_QUOTED})|;\s*(?:stream|charset)=(?:{_QUOTED}|[^;]*)", re.IGNORECASE)


async def _iterate(chunks: Chunks) -> AsyncIterator[str]:
    if isinstance(chunks, AsyncIterable):
        async for chunk in chunks:
            yield chunk
    else:
        for chunk in [chunks] if isinstance(chunks, str) else chunks:
            yield chunk
            await asyncio.sleep(0)


class Stream:
    """The producer and the writer run as two tasks on one event loop, so a slow router never delays the producer."""

    def __init__(self, send: Send, edit: Edit, content_type: str) -> None:
        self._send = send
        self._edit = edit
        self._type = _OWN_PARAMETERS.sub(r"\1", content_type) + "; charset=utf-8"
        if len(self._type) > _CONTENT_TYPE_LENGTH_MAX:
            raise ValueError(f"the content type of a stream can have at most {_CONTENT_TYPE_LENGTH_MAX} characters")
        self._text = bytearray()
        self._first: bytes | None = None
        self._state = "open"
        self._failure: BaseException | None = None
        self._aborted_at = 0.0
        self._changed = asyncio.Event()
        # The start of this attempt, plus the number of its edits. Every edit of a later attempt therefore has a higher version.
        self._version = _version_of_now()
        self._has_edited = False
        self._is_refused = False
        self._may_be_stored = False

    async def run(self, chunks: Chunks) -> Sent:
        producer = asyncio.create_task(self._produce(chunks))
        writer = asyncio.create_task(self._write())
        try:
            await asyncio.wait([writer])
        except asyncio.CancelledError as cancellation:
            self._abort(cancellation)
            producer.cancel()
            await asyncio.gather(writer, return_exceptions=True)
            raise
        finally:
            producer.cancel()
        return writer.result()

    def _abort(self, cause: BaseException) -> BaseException:
        if self._failure is None:
            self._failure, self._state, self._aborted_at = cause, "aborted", time.monotonic()
        self._changed.set()
        return self._failure

    async def _produce(self, chunks: Chunks) -> None:
        try:
            async for chunk in _iterate(chunks):
                if self._failure:
                    return
                if not isinstance(chunk, str):
                    raise TypeError(f"a chunk must be a string, not {type(chunk).__name__}")
                encoded = chunk.encode()
                if len(self._text) + len(encoded) > _BODY_BYTES_MAX:
                    raise PeerLinkError("BODY_TOO_LARGE", "the text has outgrown 1 MiB", "continue in a second message")
                self._text += encoded
                self._first = encoded if self._first is None else self._first
                self._changed.set()
            self._state = "aborted" if self._failure else "done"
            self._changed.set()
        except (Exception, asyncio.CancelledError) as cause:
            self._abort(cause)

    async def _write(self) -> Sent:
        await self._changed.wait()
        if self._first is None and self._failure:
            raise self._failure
        written = self._first or b""
        sent = await self._retry(partial(self._send_first, written))
        state, due = "open", _due(written)
        while state == "open":
            with suppress(TimeoutError):
                async with asyncio.timeout(_KEEP_ALIVE_SECONDS):
                    while self._state == "open" and len(self._text) == len(written):
                        self._changed.clear()
                        await self._changed.wait()
            await asyncio.sleep(due - time.monotonic())
            try:
                written, state, due = await self._retry(partial(self._update, sent.id))
            except Exception as error:
                cause = self._abort(error)
                if not (isinstance(error, PeerLinkError) and error.code == "STREAM_SUPERSEDED"):
                    with suppress(Exception):
                        await self._retry(partial(self._abort_stored, sent.id))
                raise cause from cause.__cause__
        if self._failure and state == "aborted":
            raise self._failure
        return sent

    async def _send_first(self, text: bytes) -> Sent:
        if self._failure and self._is_refused and not self._may_be_stored:
            raise self._failure
        try:
            return await self._send(text, f"{self._type}; stream=open")
        except PeerLinkError as error:
            self._is_refused = True
            self._may_be_stored |= error.code == "OUTCOME_UNKNOWN"
            raise

    async def _update(self, id: str) -> tuple[bytes, str, float]:
        """Writes the current text and state. Returns them, and the earliest time of the next edit."""
        while True:
            text, state = bytes(self._text), self._state
            due = _due(text)
            if await self._try_edit(id, text, state):
                return text, state, due
            await asyncio.sleep(due - time.monotonic())

    async def _abort_stored(self, id: str) -> None:
        """Ends the stream with the text that the routers have."""
        while not await self._try_edit(id, b"", "aborted", abort_stream=True):
            pass

    async def _try_edit(self, id: str, text: bytes, state: str, abort_stream: bool = False) -> bool:
        """Returns False if the edit must be repeated, and raises if a later attempt has taken over."""
        self._version += 1
        edited = await self._edit(id, text, f"{self._type}; stream={state}", self._version, abort_stream)
        if not edited.get("ignored"):
            self._has_edited = True
            return True
        # An attempt cannot have started in the future, so its clock differs from this one and says nothing about the order.
        is_from_fast_clock = not self._has_edited and edited["version"] > _version_of_now()
        if edited["version"] > self._version and not is_from_fast_clock:
            raise PeerLinkError("STREAM_SUPERSEDED", "a later attempt has taken over the message", "leave it to that attempt")
        self._version = edited["version"] + _VERSIONS_PER_MS
        return False

    async def _retry(self, call: Callable[[], Awaitable[T]]) -> T:
        failures = 0
        while True:
            try:
                return await call()
            except PeerLinkError as error:
                if not error.retryable or (self._failure and time.monotonic() - self._aborted_at > _ABORT_TIMEOUT_SECONDS):
                    raise
                if error.code != "RATE_LIMITED":
                    LOG.warning("a stream retries after %s", error)
                await asyncio.sleep(max(error.retry_after or backoff(failures, 5), _INTERVAL_SECONDS))
                failures += 1


def _due(text: bytes) -> float:
    return time.monotonic() + max(_INTERVAL_SECONDS, len(text) / _BYTES_PER_SECOND)


def _version_of_now() -> int:
    return time.time_ns() // 1_000_000 * _VERSIONS_PER_MS
