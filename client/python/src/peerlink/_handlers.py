"""Calls the application's handlers, so that a call counts as a success only if the handler's code has run to its end."""

import asyncio
import concurrent.futures
import inspect
import queue
import threading
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Self, TypeVar

from ._loop_thread import complete

T = TypeVar("T")

# Calls a handler, and returns what it raised. Raises UnusableHandler if it cannot run.
Attempt = Callable[[T], Awaitable[BaseException | None]]

_ASYNC = "the handler is async, so it needs an AsyncClient"
_GENERATOR = "the handler is a generator, so calling it does not run its code; remove its yield"


class UnusableHandler(TypeError):
    """The handler is of a kind that this client cannot run."""


def _check(handler: Callable[[T], object]) -> None:
    if inspect.isgeneratorfunction(handler) or inspect.isasyncgenfunction(handler):
        raise UnusableHandler(_GENERATOR)
    try:
        inspect.signature(handler, follow_wrapped=False).bind(None)
    except TypeError as error:
        raise UnusableHandler(f"the handler must be a function of one argument: {error}") from None
    except ValueError:
        pass  # Some built-in functions have no signature.


def _check_result(result: object) -> None:
    if inspect.isgenerator(result) or inspect.isasyncgen(result):
        raise UnusableHandler(_GENERATOR)
    if inspect.iscoroutine(result):
        result.close()
    if inspect.isawaitable(result):
        raise UnusableHandler(_ASYNC)


def on_event_loop(handler: Callable[[T], object]) -> Attempt[T]:
    """Runs each call in its own task, which tells a handler's CancelledError from the cancellation of its caller."""
    _check(handler)

    async def call(value: T) -> BaseException | None:
        try:
            result = handler(value)
            while inspect.isawaitable(result) or isinstance(result, concurrent.futures.Future):
                result = await (asyncio.wrap_future(result) if isinstance(result, concurrent.futures.Future) else result)
        except (SystemExit, KeyboardInterrupt):
            # On the event loop's thread, a signal handler may have raised it to end the program.
            raise
        except BaseException as failure:
            return failure
        _check_result(result)
        return None

    async def attempt(value: T) -> BaseException | None:
        task = asyncio.create_task(call(value))
        try:
            await asyncio.wait([task])
        except asyncio.CancelledError:
            if not task.cancelling():
                task.cancel()
            await asyncio.gather(task, return_exceptions=True)
            raise
        return asyncio.CancelledError() if task.cancelled() else task.result()

    return attempt


class HandlerThreads:
    """Runs blocking handlers. A ThreadPoolExecutor would refuse them once the main thread has ended."""

    def __init__(self, count: int) -> None:
        self._calls: queue.SimpleQueue[Callable[[], None] | None] = queue.SimpleQueue()
        self._threads = [threading.Thread(target=self._run, name=f"peerlink-handler_{n}", daemon=True) for n in range(count)]

    def __enter__(self) -> Self:
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        for _thread in self._threads:
            self._calls.put(None)
        for thread in self._threads:
            thread.join()

    def _run(self) -> None:
        while call := self._calls.get():
            call()

    def wrap(self, handler: Callable[[T], object]) -> Attempt[T]:
        _check(handler)
        if inspect.iscoroutinefunction(handler):
            raise UnusableHandler(_ASYNC)

        def call(value: T) -> BaseException | None:
            try:
                result = handler(value)
                while isinstance(result, concurrent.futures.Future):
                    result = result.result()
            except BaseException as failure:
                return failure
            _check_result(result)
            return None

        def attempt(value: T) -> Awaitable[BaseException | None]:
            outcome: concurrent.futures.Future[BaseException | None] = concurrent.futures.Future()
            self._calls.put(partial(complete, outcome, partial(call, value)))
            return asyncio.wrap_future(outcome)

        return attempt
