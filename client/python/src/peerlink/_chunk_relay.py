"""Passes the chunks of a blocking iterator to a stream on the event loop."""

import asyncio
import concurrent.futures
import contextlib
from collections.abc import AsyncIterator, Iterable
from typing import Any

from ._types import Sent

# A chunk, None at the end, or the reason to abort.
Item = str | Exception | None


class ChunkRelay:
    """Holds one chunk at a time. The caller's thread iterates, so its generator keeps its context and its signals."""

    def __init__(self) -> None:
        self._wanted: concurrent.futures.Future[concurrent.futures.Future[Item]] = concurrent.futures.Future()

    async def __aiter__(self) -> AsyncIterator[str]:
        while True:
            slot: concurrent.futures.Future[Item] = concurrent.futures.Future()
            self._wanted.set_result(slot)
            item = await asyncio.wrap_future(slot)
            if isinstance(item, Exception):
                raise item
            if item is None:
                return
            yield item

    def pass_on(self, chunks: Iterable[str], running: concurrent.futures.Future[Sent]) -> Sent:
        try:
            for chunk in [chunks] if isinstance(chunks, str) else chunks:
                if not isinstance(chunk, str):
                    raise TypeError(f"a chunk must be a string, not {type(chunk).__name__}")
                if not self._put(chunk, running):
                    break
        except BaseException:
            self._put(RuntimeError("the chunks failed"), running)
            running.exception()
            raise
        self._put(None, running)
        return running.result()

    def _put(self, item: Item, running: concurrent.futures.Future[Sent]) -> bool:
        """Returns False if the stream has ended."""
        either: list[concurrent.futures.Future[Any]] = [self._wanted, running]
        concurrent.futures.wait(either, return_when=concurrent.futures.FIRST_COMPLETED)
        if running.done():
            return False
        slot, self._wanted = self._wanted.result(), concurrent.futures.Future()
        with contextlib.suppress(concurrent.futures.InvalidStateError):
            slot.set_result(item)
        return True
