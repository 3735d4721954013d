"""The loop of `work`."""

import asyncio
import contextlib
import threading
import unicodedata
import uuid
from concurrent.futures import Future
from dataclasses import dataclass
from functools import partial

from ._consumer import LOG, POLL_SECONDS, Consumer
from ._durations import duration
from ._errors import PeerLinkError, Reject, Retry, reason
from ._handlers import Attempt, UnusableHandler
from ._loop_thread import LoopThread, ThreadPerCall
from ._transport import Transport, segment
from ._types import Job, Json

# A worker learns of a cancellation when it extends its lease.
_EXTEND_SECONDS_MAX = 5
_DELAY_SECONDS_MAX = 24 * 60 * 60
# A job's abort is a threading.Event, which an event loop cannot await.
_ABORT_CHECK_SECONDS = 0.1


class _Overdue(Exception):
    """The result of a handler whose attempt has already failed at the time limit."""


@dataclass(frozen=True)
class _Leased:
    """A job whose lease is being extended."""

    lease: Json
    job: Job
    extending: Future[None]

    @property
    def key(self) -> str:
        """The order key, in which equivalent spellings are equal. It is empty if there is none."""
        return unicodedata.normalize("NFC", (self.job.order_key or "").replace("\ufe0e", "").replace("\ufe0f", ""))


class Worker:
    """Leases one job at a time for each slot. Another thread extends the leases, so a handler may block its event loop."""

    def __init__(
        self, consumer: Consumer, queue: str, handler: Attempt[Job], time_limit: float | None, instance: str | None
    ) -> None:
        self._consumer = consumer
        self._leases = f"/queues/{segment(queue)}/leases"
        self._handler = handler
        self._time_limit = time_limit
        self._instance = instance or None
        self._extensions = Transport(consumer.transport.settings, consumer.transport.current)
        self._keeper = LoopThread("peerlink-leases")
        self._running_keys: set[str] = set()
        # The jobs that wait for a running key, oldest first, by the task that returns the job if it must not start.
        self._waiting: dict[asyncio.Task[None], _Leased] = {}

    async def run(self, concurrency: int) -> None:
        try:
            # If one slot fails, the others still finish their jobs.
            for result in await asyncio.gather(*(self._slot(concurrency) for _ in range(concurrency)), return_exceptions=True):
                if isinstance(result, BaseException):
                    raise result
        finally:
            try:
                await asyncio.gather(*self._waiting)
            finally:
                await asyncio.wrap_future(ThreadPerCall().submit(self._keeper.close, self._extensions.close()))

    async def _slot(self, waiting_max: int) -> None:
        stop = self._consumer.stop
        query = {"wait": f"{POLL_SECONDS}s", "instance": self._instance}
        unstarted = None
        try:
            while not stop.is_set():
                # With the key, a poll that is repeated after a failover gets the lease whose response was lost.
                unstarted = key = {"Idempotency-Key": str(uuid.uuid4())}
                poll = self._consumer.persist("POST", self._leases, headers=key, query=query, wait=POLL_SECONDS)
                lease = await stop.interrupt(poll)
                if lease and lease["jobs"] and not stop.is_set():
                    unstarted = None
                    job = Job._of(lease["jobs"][0])
                    await self._process_in_turn(_Leased(lease, job, self._keeper.submit(self._extend(lease, job))))
                while len(self._waiting) >= waiting_max:
                    await asyncio.wait(self._waiting, return_when=asyncio.FIRST_COMPLETED)
        finally:
            # The worker never goes on with fewer slots.
            stop.set()
            if unstarted:
                await asyncio.wrap_future(self._keeper.submit(self._return_unstarted(unstarted)))

    async def _return_unstarted(self, key: dict[str, str]) -> None:
        """Returns the job that the last poll may have leased, so that it keeps its attempt. The client may be closed by now."""
        post = partial(self._extensions.request, "POST", repeatable=True, token=self._consumer.token)
        with contextlib.suppress(PeerLinkError):
            lease = await post(self._leases, headers=key, timeout=2)
            if lease["jobs"]:
                await self._return(lease)

    async def _return(self, lease: Json) -> None:
        path, fields = f"{self._leases}/{lease['lease']}/return", {"jobs": [lease["jobs"][0]["id"]]}
        with contextlib.suppress(PeerLinkError):
            await self._extensions.request("POST", path, fields=fields, repeatable=True, token=self._consumer.token)

    async def _process_in_turn(self, leased: _Leased) -> None:
        """A handler can outlive its lease. Its key's next job then waits without a slot, and later runs in that handler's."""
        key = leased.key
        if key in self._running_keys:
            self._waiting[asyncio.create_task(self._return_when_aborted(leased))] = leased
            return
        if key:
            self._running_keys.add(key)
        try:
            await self._process(leased)
            while successor := self._take_waiting(key):
                await self._process(successor)
        finally:
            self._running_keys.discard(key)

    def _may_start(self, leased: _Leased) -> bool:
        return not leased.job.aborted.is_set() and not self._consumer.stop.is_set()

    def _take_waiting(self, key: str) -> _Leased | None:
        for task, leased in self._waiting.items():
            if leased.key == key and self._may_start(leased):
                task.cancel()
                return self._waiting.pop(task)
        return None

    async def _return_when_aborted(self, leased: _Leased) -> None:
        while self._may_start(leased):
            await asyncio.sleep(_ABORT_CHECK_SECONDS)
        leased.extending.cancel()
        await asyncio.wrap_future(self._keeper.submit(self._return(leased.lease)))
        self._waiting = {task: other for task, other in self._waiting.items() if other is not leased}

    async def _process(self, leased: _Leased) -> None:
        lease, job, extending = leased.lease, leased.job, leased.extending
        try:
            with self._consumer.handling(job) as handling:
                result = await self._attempt(lease, job, extending)
            match result:
                case _Overdue():
                    pass
                case None:
                    await self._settle(lease, "confirm", {})
                case Reject() as rejection:
                    await self._settle(lease, "reject", {"reason": reason(rejection)})
                case Retry() as retry:
                    delay = duration(min(max(retry.after, 0), _DELAY_SECONDS_MAX))
                    await self._settle(lease, "release", {"reason": reason(retry), "delay": delay})
                case _ if handling.spared:
                    await self._settle(lease, "return", {})
                case failure:
                    LOG.error("attempt %d of %s failed", job.attempt, job.id, exc_info=failure)
                    await self._settle(lease, "release", {"reason": reason(failure)})
        except UnusableHandler:
            self._consumer.stop.set()
            await self._settle(lease, "return", {})
            raise
        except asyncio.CancelledError:
            job.aborted.set()
            raise
        finally:
            extending.cancel()

    async def _attempt(self, lease: Json, job: Job, extending: Future[None]) -> BaseException | None:
        """Waits for the handler's end. The lease thread enforces the time limit, because the handler may block this one."""
        if self._time_limit is None:
            return await self._handler(job)
        handling = asyncio.ensure_future(self._handler(job))
        # The first to take it, the handler's end or the time limit, settles the job.
        settling = threading.Lock()

        async def expire(limit: float) -> None:
            await asyncio.sleep(limit)
            if settling.acquire(blocking=False):
                extending.cancel()
                job.aborted.set()
                # Cancelling the future of a thread would free its slot without stopping it.
                if isinstance(handling, asyncio.Task):
                    handling.get_loop().call_soon_threadsafe(handling.cancel)
                await self._release_overdue(lease, job, limit)

        expiring = self._keeper.submit(expire(self._time_limit))
        try:
            await asyncio.gather(handling, return_exceptions=True)
            if settling.acquire(blocking=False):
                return handling.result()
            await asyncio.wrap_future(expiring)
            return _Overdue()
        finally:
            expiring.cancel()

    async def _release_overdue(self, lease: Json, job: Job, limit: float) -> None:
        why = f"the job exceeded its time limit of {limit * 1000:.0f} ms"
        LOG.error("attempt %d of %s failed: %s", job.attempt, job.id, why)
        path, fields = f"{self._leases}/{lease['lease']}/release", {"jobs": [job.id], "reason": why}
        try:
            await self._extensions.request("POST", path, fields=fields, repeatable=True, token=self._consumer.token)
        except PeerLinkError as error:
            LOG.warning("cannot release %s, so its attempt ends with its lease: %s", job.id, error)

    async def _extend(self, lease: Json, job: Job) -> None:
        period = min(lease["lease_ms"] / 3000, _EXTEND_SECONDS_MAX)
        path = f"{self._leases}/{lease['lease']}/extend"
        while True:
            await asyncio.sleep(period)
            try:
                # A frozen router must not use up the lease.
                extended = await self._extensions.request(
                    "POST", path, repeatable=True, attempt_timeout=max(period, 1), token=self._consumer.token
                )
                if job.id in extended.get("cancelled", []):
                    job.aborted.set()
            except Exception as error:
                LOG.warning("cannot extend the lease of %s: %s", job.id, error)
                if isinstance(error, PeerLinkError) and not error.retryable and error.code != "BAD_TOKEN":
                    job.aborted.set()
                    return

    async def _settle(self, lease: Json, action: str, fields: Json) -> None:
        job = lease["jobs"][0]["id"]
        path = f"{self._leases}/{lease['lease']}/{action}"
        try:
            await self._consumer.persist("POST", path, fields={"jobs": [job], **fields})
        except PeerLinkError as error:
            if error.code != "LEASE_LOST":
                raise
            LOG.warning("the result of %s does not count, because its lease has ended", job)
