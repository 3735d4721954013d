"""Tests a stream's edits without a router."""

import asyncio
import time

import pytest

from peerlink import PeerLinkError, Sent, _streams
from peerlink._streams import Stream


class Message:
    """Records the writes of a stream. The edits get the refusals in turn, and then succeed."""

    def __init__(self, *refusals):
        self.refusals = list(refusals)
        self.writes = []
        self.times = []
        self.version = 0

    async def send(self, text, type):
        self.writes.append(f"{type.rpartition('=')[2]} {text.decode()}")
        self.times.append(time.monotonic())
        self.type = type
        return Sent("a~b/1", 1)

    async def send_once(self, text, type):
        return Sent("a~b/1", 1) if self.writes else await self.send(text, type)

    async def edit(self, id, text, type, version, abort_stream):
        if version <= self.version:
            return {"version": self.version, "ignored": True}
        await self.send(text, "abort_stream" if abort_stream else type)
        if self.refusals:
            raise self.refusals.pop(0)
        self.version = version
        return {"version": version}

    async def stream(self, chunks, type="text/plain"):
        return await Stream(self.send_once, self.edit, type).run(chunks)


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


@pytest.mark.parametrize("before", [["", "four words"], []])
def test_a_superseded_attempt_leaves_the_text_of_its_successor(before):
    async def attempts():
        woken = asyncio.Event()

        async def freezing():
            for chunk in before:
                yield chunk
            await woken.wait()
            yield "more"

        frozen = asyncio.create_task(message.stream(freezing()))
        await asyncio.sleep(0.005)
        while before and message.version == 0:
            await asyncio.sleep(0.005)
        await message.stream(["", "forty words"])
        woken.set()
        return await asyncio.gather(frozen, return_exceptions=True)

    message = Message()

    [result] = asyncio.run(attempts())

    assert message.writes[-1] == "done forty words"
    assert result.code == "STREAM_SUPERSEDED"


def test_a_repeat_overtakes_an_attempt_whose_clock_is_ahead():
    message = Message()
    message.version = int(time.time() + 3600) * 1_000_000

    asyncio.run(message.stream(["", "text"]))

    assert message.writes[-1] == "done text"


def test_a_refused_edit_ends_the_stream_with_the_stored_text():
    message = Message(PeerLinkError("READ_ONLY", "refused"))

    with pytest.raises(PeerLinkError) as raised:
        asyncio.run(message.stream(["one ", "two"]))

    assert (raised.value.code, message.writes[-1]) == ("READ_ONLY", "abort_stream ")


def test_a_writer_that_thinks_repeats_its_text(monkeypatch):
    async def thinking():
        yield "so far"
        for _ in range(200):
            if len(message.writes) < 2:
                await asyncio.sleep(0.01)

    monkeypatch.setattr(_streams, "_KEEP_ALIVE_SECONDS", 0.01)
    message = Message()

    asyncio.run(message.stream(thinking()))

    assert message.writes == ["open so far", "open so far", "done so far"]


def test_a_stream_that_is_aborted_while_its_first_chunk_is_refused_sends_nothing_more():
    async def full(text, type):
        if refusals:
            raise refusals.pop()
        return await message.send(text, type)

    def failing():
        yield "text"
        raise KeyError

    refusals = [PeerLinkError("INBOX_FULL", "full", retryable=True)]
    message = Message()

    with pytest.raises(KeyError):
        asyncio.run(Stream(full, message.edit, "text/plain").run(failing()))

    assert message.writes == []


def test_a_quoted_value_in_the_content_type_stays_whole():
    message = Message()

    asyncio.run(message.stream(["text"], 'a/b; x="1; stream=2; charset=3"; stream="4;5"'))

    assert message.type == 'a/b; x="1; stream=2; charset=3"; charset=utf-8; stream=done'
