"""Tests a stream's edits without a router."""

import asyncio
import time

import pytest

from peerlink import PeerLinkError, Sent
from peerlink._streams import Stream


class Message:
    """Records the writes of a stream. The edits get the refusals in turn, and then succeed."""

    def __init__(self, *refusals):
        self.refusals = list(refusals)
        self.writes = []
        self.times = []

    async def send(self, text, type):
        self.writes.append(f"{type.rpartition('=')[2]} {text.decode()}")
        self.times.append(time.monotonic())
        return Sent("a~b/1", 1)

    async def edit(self, id, text, type, version):
        await self.send(text, type)
        if self.refusals:
            raise self.refusals.pop(0)
        return {"version": version}

    async def stream(self, chunks):
        return await Stream(self.send, self.edit, "text/plain").run(chunks)


def test_a_stream_waits_at_a_rate_limit_and_ends_with_its_whole_text():
    limit = PeerLinkError("RATE_LIMITED", "", retryable=True)
    limit.retry_after = 0.5
    message = Message(limit)

    asyncio.run(message.stream(["one ", "two"]))

    assert message.writes == ["open one ", "done one two", "done one two"]
    assert message.times[1] - message.times[0] > 0.2
    assert message.times[2] - message.times[1] > 0.45


def test_a_cancelled_stream_ends_as_aborted():
    async def hanging():
        yield "so far"
        await asyncio.Event().wait()

    message = Message()

    with pytest.raises(TimeoutError):
        asyncio.run(asyncio.wait_for(message.stream(hanging()), 0.1))

    assert message.writes == ["open so far", "aborted so far"]
