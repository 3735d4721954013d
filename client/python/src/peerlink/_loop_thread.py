"""An event loop on a thread of its own."""

import asyncio
import concurrent.futures
import contextlib
import threading
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any, TypeVar

T = TypeVar("T")


def complete(future: concurrent.futures.Future[T], call: Callable[[], T]) -> None:
    """Gives the future the result of the call, unless it is cancelled."""
    if future.set_running_or_notify_cancel():
        try:
            future.set_result(call())
        except Exception as error:
            future.set_exception(error)


class ThreadPerCall(concurrent.futures.ThreadPoolExecutor):
    """Still accepts calls, such as name lookups, after the main thread has ended. asyncio requires this base class."""

    def submit(self, fn: Callable[..., T], /, *args: Any, **kwargs: Any) -> concurrent.futures.Future[T]:
        future: concurrent.futures.Future[T] = concurrent.futures.Future()
        call = partial(complete, future, partial(fn, *args, **kwargs))
        try:
            threading.Thread(target=call, name="peerlink-call", daemon=True).start()
        except RuntimeError:
            call()  # Python 3.12 starts no thread during its shutdown.
        return future


class LoopThread:
    def __init__(self, name: str) -> None:
        self._loop = asyncio.new_event_loop()
        self._loop.set_default_executor(ThreadPerCall())
        self._thread = threading.Thread(target=self._run, name=name, daemon=True)
        self._thread.start()

    def _run(self) -> None:
        while True:
            # The task that raised one of these passes it on to its caller, for which the loop must go on.
            with contextlib.suppress(SystemExit, KeyboardInterrupt):
                return self._loop.run_forever()

    def is_alive(self) -> bool:
        return self._thread.is_alive()

    def submit(self, work: Coroutine[Any, Any, T]) -> concurrent.futures.Future[T]:
        if not self._thread.is_alive():
            work.close()
            raise RuntimeError("the client is closed, or was created before this process forked")
        return asyncio.run_coroutine_threadsafe(work, self._loop)

    def close(self, last: Coroutine[Any, Any, None]) -> None:
        """Cancels all tasks, runs `last`, and ends the thread."""
        if not self._thread.is_alive():
            last.close()
            return

        async def drain() -> None:
            others = asyncio.all_tasks() - {asyncio.current_task()}
            for task in others:
                task.cancel()
            await asyncio.gather(*others, return_exceptions=True)
            await last

        try:
            self.submit(drain()).result()
        finally:
            self._loop.call_soon_threadsafe(self._loop.stop)
            self._thread.join()
            self._loop.close()
