"""Tests every kind of handler, and every way that a handler or a program ends, against a router in memory."""

import asyncio
import functools
import itertools
import json
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from peerlink import AsyncClient, Client, Job, Json, Message, Retry
from peerlink._messages import _no_reply

TIMEOUT = 30
# Loading the default authorities would take most of each test's time.
NO_AUTHORITIES = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
TIME = "2027-01-01T00:00:00Z"


class Router(ThreadingHTTPServer):
    """Offers three messages, as an inbox or as jobs, and records how each is settled."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Exchange)
        self.url = f"http://localhost:{self.server_port}"
        self.waiting = ["q/1", "q/2", "q/3"]
        self.leases: dict[str, str] = {}
        self.results: list[str] = []
        self.fields: list[Json] = []
        self.on_lease: Callable[[], object] = lambda: None
        self.on_result: Callable[[], object] = lambda: None
        self.lock = threading.Lock()

    def respond(self, action: str, key: str, fields: Json) -> Json:
        item = {"type": "received", "sender": "a", "sent_at": TIME, "expires_at": TIME, "content_type": "", "text": ""}
        if action == "inbox":
            return {"items": [{**item, "id": id, "cursor": id} for id in self.waiting[:1]], "cursor": "".join(self.waiting[:1])}
        if action == "leases":
            if key not in self.leases and self.waiting:
                self.leases[key] = self.waiting.pop(0)
                self.on_lease()
            return {"lease": key, "lease_ms": 30_000, "jobs": [{**item, "id": self.leases[key]}] if key in self.leases else []}
        if action == "return":
            self.waiting[:0] = fields["jobs"]
        elif "jobs" in fields or fields.get("cursor") in self.waiting:
            self.waiting = [id for id in self.waiting if id != fields.get("cursor")]
            self.results.append("done" if action in ("ack", "confirm") else "failed")
            self.fields.append(fields)
            self.on_result()
        return {}


class Exchange(BaseHTTPRequestHandler):
    server: Router

    def do_POST(self) -> None:
        fields = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
        with self.server.lock:
            response = self.server.respond(self.path.split("?")[0].split("/")[-1], self.headers["Idempotency-Key"], fields)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(response).encode())

    do_GET = do_POST


@pytest.fixture
def router() -> Iterator[Router]:
    with Router() as server:
        threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        yield server
        server.shutdown()


class Loop:
    """Runs `listen` or `work` of either client until the router has a number of results."""

    def __init__(self, router: Router, blocking: bool, method: str) -> None:
        self.router, self.blocking, self.method = router, blocking, method

    def run(self, handler: Any, *, stops: tuple[int, ...] = (3,), token: Any = "token", **options: Any) -> None:
        client: Any = (Client if self.blocking else AsyncClient)(self.router.url, token, tls=NO_AUTHORITIES)
        call = functools.partial(client.work, "q") if self.method == "work" else functools.partial(client.listen, max_attempts=1)
        self.router.on_result = lambda: len(self.router.results) in stops and client.stop()

        async def main() -> None:
            async with client:
                for _ in stops:
                    await call(handler, **options)

        if self.blocking:
            with client:
                for _ in stops:
                    call(handler, **options)
        else:
            asyncio.run(main())


@pytest.fixture(params=["blocking listen", "blocking work", "asyncio listen", "asyncio work"])
def loop(request: pytest.FixtureRequest, router: Router) -> Loop:
    style, method = request.param.split()
    return Loop(router, style == "blocking", method)


def generator(message: Message) -> Iterator[None]:
    yield


async def async_generator(message: Message) -> AsyncIterator[None]:
    yield


@pytest.mark.parametrize(
    "handler", [None, generator, async_generator, lambda m: generator(m), lambda m: async_generator(m), lambda: None]
)
def test_a_handler_that_cannot_run_is_refused_and_harms_nothing(loop: Loop, router: Router, handler: Any) -> None:
    with pytest.raises(TypeError, match="handler"):
        loop.run(handler)

    assert (router.results, len(router.waiting)) == ([], 3)


@pytest.mark.parametrize("kind", ["lambda", "partial", "object", "forgotten await"])
def test_a_wrapped_coroutine_runs_or_is_refused(loop: Loop, router: Router, kind: str) -> None:
    seen = []

    class Handler:
        async def __call__(self, message: Message) -> None:
            seen.append(message.id)

    async def forgetful(message: Message) -> object:
        return Handler()(message)

    kinds = {"lambda": lambda m: Handler()(m), "partial": functools.partial(Handler()), "object": Handler()}
    if loop.blocking:
        with pytest.raises(TypeError, match="AsyncClient"):
            loop.run(kinds.get(kind, forgetful))
        assert (router.results, len(router.waiting)) == ([], 3)
    else:
        loop.run(kinds.get(kind, forgetful))
        assert (seen, router.results) == (["q/1", "q/2", "q/3"], ["done"] * 3)


def test_a_returned_future_decides_the_result(loop: Loop, router: Router) -> None:
    cancelled: Future[float] = Future()
    cancelled.cancel()

    with ThreadPoolExecutor(1) as pool:
        loop.run(lambda m: cancelled if m.id == "q/1" else pool.submit(lambda: 1 / (m.id == "q/3")))

    assert router.results == ["failed", "failed", "done"]


class Unprintable(Exception):
    def __str__(self) -> str:
        raise ValueError


def test_whatever_a_handler_raises_fails_only_its_attempt(loop: Loop, router: Router) -> None:
    failures = [asyncio.CancelledError(), BaseException(), GeneratorExit(), StopIteration(), Unprintable(), OSError("\udc80")]
    failures += [SystemExit(1), KeyboardInterrupt()] if loop.blocking else []
    expected = ["failed"] * len(failures) + ["done"]
    router.waiting = [f"q/{number}" for number in range(len(expected))]

    def handle(message: Message) -> None:
        if failures:
            raise failures.pop(0)

    loop.run(handle, stops=(len(expected),))

    assert router.results == expected
    assert router.fields[4]["reason"].startswith("Unprintable")


def test_a_retry_with_an_invalid_delay_fails_only_its_attempt(router: Router) -> None:
    delays: list[Any] = [timedelta(minutes=1), float("nan"), None]

    def handle(job: Job) -> None:
        raise Retry("later", delays.pop(0))

    Loop(router, True, "work").run(handle)

    assert [each.get("delay") for each in router.fields] == ["60000ms", None, None]


@pytest.mark.parametrize("kind", ["thread", "blocked event loop", "coroutine"])
def test_the_time_limit_fails_the_attempt_while_the_handler_keeps_its_slot(router: Router, kind: str) -> None:
    seen = []

    def block(job: Job) -> None:
        deadline = time.monotonic() + TIMEOUT
        while not router.results and time.monotonic() < deadline:
            time.sleep(0.01)
        time.sleep(0.05)
        seen.append((job.aborted.is_set(), list(router.results), len(router.waiting)))

    async def hang(job: Job) -> None:
        try:
            await asyncio.sleep(TIMEOUT)
        except asyncio.CancelledError:
            await asyncio.to_thread(block, job)

    slow = hang if kind == "coroutine" else block
    Loop(router, kind == "thread", "work").run(lambda job: job.id == "q/1" and slow(job), time_limit=0.5)

    assert seen == [(True, ["failed"], 2)]
    assert [each["jobs"] for each in router.fields] == [["q/1"], ["q/2"], ["q/3"]]
    assert [each.get("reason") for each in router.fields] == ["the job exceeded its time limit of 500 ms", None, None]


def test_a_failing_token_function_is_called_again(loop: Loop, router: Router) -> None:
    calls = itertools.count()

    def token() -> str:
        if next(calls) in (0, 2):
            raise OSError("the identity provider is down")
        return "token"

    loop.run(lambda m: None, token=token)

    assert router.results == ["done"] * 3


def test_a_token_function_that_exits_ends_the_blocking_call(router: Router) -> None:
    with pytest.raises(SystemExit):
        Loop(router, True, "work").run(print, token=sys.exit)


def test_a_stopped_client_can_start_again(loop: Loop, router: Router) -> None:
    loop.run(lambda m: None if loop.blocking else asyncio.sleep(0), stops=(1, 3))

    assert router.results == ["done"] * 3


def test_an_early_stop_is_not_lost_and_a_closed_client_refuses(router: Router, caplog: pytest.LogCaptureFixture) -> None:
    async def main() -> None:
        async with AsyncClient(router.url) as client:
            client.stop()
            await asyncio.gather(client.listen(print), client.work("q", print))
        with pytest.raises(RuntimeError, match="closed"):
            await client.listen(print)

    asyncio.run(main())

    assert router.results == []
    assert "stop()" in caplog.text


def test_a_cancelled_worker_returns_the_job_that_was_on_its_way(router: Router) -> None:
    async def main() -> None:
        async with AsyncClient(router.url) as client:
            working = asyncio.create_task(client.work("q", print))
            router.on_lease = lambda: working.get_loop().call_soon_threadsafe(working.cancel)
            with pytest.raises(asyncio.CancelledError):
                await working

    asyncio.run(main())

    assert (router.results, len(router.waiting)) == ([], 3)


PROGRAM = """
import asyncio, peerlink, signal, sys, threading
client, started, stopped = peerlink.Client(sys.argv[1]), threading.Event(), threading.Event()
stop = client.stop
client.stop = lambda: (stop(), stopped.set())
signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
terminate = lambda: signal.pthread_kill(threading.main_thread().ident, signal.SIGTERM)
def in_thread(handle, daemon):
    threading.Thread(target=client.work, args=("q", lambda job: (started.set(), handle(job))), daemon=daemon).start()
    started.wait()
"""


@pytest.mark.parametrize(
    ("ending", "done", "waiting"),
    [
        ("client.work('q', lambda job: (terminate(), stopped.wait(10)))", 1, 2),
        ("in_thread(lambda job: stopped.wait(10), daemon=True)", 1, 2),
        ("in_thread(lambda job: stop() if job.id == 'q/3' else threading.main_thread().join(10), daemon=False)", 3, 0),
        ("asyncio.run(peerlink.AsyncClient(sys.argv[1]).work('q', lambda job: terminate()))", 0, 2),
    ],
    ids=["exit in a signal handler", "daemon thread", "thread that outlives main", "exit under asyncio"],
)
def test_the_end_of_the_program_harms_no_waiting_job(router: Router, ending: str, done: int, waiting: int) -> None:
    ended = subprocess.run([sys.executable, "-c", PROGRAM + ending, router.url], capture_output=True, text=True, timeout=TIMEOUT)

    assert (router.results, len(router.waiting)) == (["done"] * done, waiting)
    assert (ended.returncode, ended.stderr) == (0, "")


@pytest.mark.parametrize(
    ("state", "hint"), [("DELIVERED", "must call reply"), ("SENT", "is running"), ("FAILED", "fix the cause")]
)
def test_a_request_without_a_reply_has_a_hint_for_its_state(state: str, hint: str) -> None:
    assert hint in _no_reply("q/1", {"state": state}).hint
