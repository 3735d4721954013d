"""Writes a message whose text grows: a send with the first chunk, and then paced edits."""

import asyncio
import re
import time
from collections.abc import AsyncIterable, AsyncIterator, Awaitable, Callable, Iterable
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
# Takes the message's id, the text, the content type and the version.
Edit = Callable[[str, bytes, str, int | None], Awaitable[Json]]

_INTERVAL_SECONDS = 0.25
_BYTES_PER_SECOND = 64 << 10
# No router accepts a larger body. One with a lower limit refuses the edit.
_BODY_BYTES_MAX = 1 << 20
# How long an aborted stream waits out an outage to record its end.
_ABORT_TIMEOUT_SECONDS = 60
_CONTENT_TYPE_LENGTH_MAX = 127 - len("; stream=aborted")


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
        self._type = re.sub(r"(?i);\s*(stream|charset)=[^;]*", "", content_type) + "; charset=utf-8"
        if len(self._type) > _CONTENT_TYPE_LENGTH_MAX:
            raise ValueError(f"the content type of a stream can have at most {_CONTENT_TYPE_LENGTH_MAX} characters")
        self._text = bytearray()
        self._first: bytes | None = None
        self._state = "open"
        self._failure: BaseException | None = None
        self._aborted_at = 0.0
        self._changed = asyncio.Event()
        self._version = 0
        self._versioned = True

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
        sent = await self._retry(partial(self._send, written, f"{self._type}; stream=open"))
        state, due = "open", _due(written)
        while state == "open":
            while self._state == "open" and len(self._text) == len(written):
                self._changed.clear()
                await self._changed.wait()
            await asyncio.sleep(due - time.monotonic())
            try:
                written, state, due = await self._retry(partial(self._update, sent.id))
            except Exception as error:
                if self._state == "aborted" and self._text == written:
                    raise self._abort(error) from None
                self._abort(error)
                self._text, due = bytearray(written), _due(written)
        if self._failure and state == "aborted":
            raise self._failure
        return sent

    async def _update(self, id: str) -> tuple[bytes, str, float]:
        """Writes the current text and state. Returns them, and the earliest time of the next edit."""
        while True:
            text, state = bytes(self._text), self._state
            due = _due(text)
            # With the time as its version, the repeat of a stream overtakes the late edits of the earlier attempt.
            self._version = max(self._version + 1, time.time_ns() // 1_000_000)
            try:
                edited = await self._edit(id, text, f"{self._type}; stream={state}", self._version if self._versioned else None)
            except PeerLinkError as error:
                if not self._versioned or error.code not in ("BAD_REQUEST", "UPGRADE_PENDING"):
                    raise
                self._versioned = False
                continue
            if not self._versioned or edited.get("version", 0) <= self._version:
                return text, state, due
            self._version = edited["version"]
            await asyncio.sleep(due - time.monotonic())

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
