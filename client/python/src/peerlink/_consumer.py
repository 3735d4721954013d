"""What the loops of `listen` and `work` share: stopping, and waiting out outages."""

import asyncio
import concurrent.futures
import contextlib
import logging
from collections.abc import Awaitable, Iterator
from dataclasses import dataclass
from typing import Any, TypeVar

from ._errors import PeerLinkError, reason
from ._transport import Transport, backoff
from ._types import Json, Message

LOG = logging.getLogger("peerlink")
POLL_SECONDS = 25

T = TypeVar("T")


class StopSignal:
    """Ends loops. Any thread may set it. It also counts as set if its parent is."""

    def __init__(self, parent: "StopSignal | None" = None) -> None:
        self._set: concurrent.futures.Future[None] = concurrent.futures.Future()
        self._waiter: asyncio.Future[None] | None = None
        self._parent = parent

    def set(self) -> None:
        with contextlib.suppress(concurrent.futures.InvalidStateError):
            self._set.set_result(None)

    def is_set(self) -> bool:
        return self._set.done() or (self._parent is not None and self._parent.is_set())

    def _waiters(self) -> list[asyncio.Future[None]]:
        self._waiter = self._waiter or asyncio.wrap_future(self._set)
        return [self._waiter, *(self._parent._waiters() if self._parent else [])]

    async def interrupt(self, work: Awaitable[T]) -> T | None:
        """Returns the result of the work. If the signal comes first, it cancels the work and returns None."""
        task = asyncio.ensure_future(work)
        try:
            either: list[asyncio.Future[Any]] = [task, *self._waiters()]
            await asyncio.wait(either, return_when=asyncio.FIRST_COMPLETED)
            return task.result() if task.done() else None
        finally:
            task.cancel()


@dataclass(frozen=True)
class Consumer:
    """The connection and the stop signal of one call of `listen` or `work`."""

    transport: Transport
    stop: StopSignal
    renews_token: bool
    # The client's running handler calls, by the identity of their message.
    running: dict[int, "Handling"]

    @contextlib.contextmanager
    def handling(self, message: Message) -> Iterator["Handling"]:
        """Marks a handler call as running."""
        self.running[id(message)] = Handling(self)
        try:
            yield self.running[id(message)]
        finally:
            del self.running[id(message)]

    def may_end(self, error: PeerLinkError) -> bool:
        """Returns true if the same request may succeed later."""
        return error.retryable or (self.renews_token and error.code == "BAD_TOKEN")

    def token(self) -> str:
        """Calls the token function, and treats its failure as an outage."""
        try:
            return self.transport.settings.token()
        except (SystemExit, KeyboardInterrupt):
            raise
        except BaseException as failure:
            LOG.warning("the token function failed: %s", reason(failure))
            raise PeerLinkError(
                "TOKEN_UNAVAILABLE", "the token function failed", "the function's error is in __cause__", retryable=True
            ) from failure

    async def persist(self, method: str, path: str, **options: Any) -> Json:
        """Repeats a request that is safe to repeat for as long as the cluster is unavailable, or until the loop stops."""
        failures = 0
        while True:
            try:
                return await self.transport.request(method, path, repeatable=True, token=self.token, **options)
            except PeerLinkError as error:
                if self.stop.is_set() or not self.may_end(error):
                    raise
                LOG.warning("retrying after %s", error)
                delay = max(backoff(failures, 5), error.retry_after or 0)
            await self.stop.interrupt(asyncio.sleep(delay))
            failures += 1


@dataclass
class Handling:
    """One handler call. It is `spared` if a stop or the time to live ended its reply's wait, so its failure uses no attempt."""

    consumer: Consumer
    spared: bool = False
