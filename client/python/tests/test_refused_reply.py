"""A temporary refusal of a reply must use no attempt, and must not repeat the handler's work."""

import asyncio
import json
import ssl
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import pytest

from peerlink import AsyncClient, Client, Json, Message, NoReplyError, PeerLinkError

# Loading the default authorities would take most of each test's time.
NO_AUTHORITIES = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
SENT_AT = "2027-01-01T00:00:00Z"


def refusal(code: str, status: int = 429, retryable: bool = True, retry_after: int = 0) -> Json:
    return {"status": status, "code": code, "detail": "", "hint": "", "retryable": retryable, "wait": retry_after}


class Router(ThreadingHTTPServer):
    """Offers one message, in the inbox or as a job. Sends and polls for a reply get the refusals in turn."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Exchange)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.item = {"id": "q/1", "cursor": "1", "type": "received", "sender": "a", "content_type": "", "text": ""}
        self.item |= {"sent_at": SENT_AT, "expires_at": "2027-01-02T00:00:00Z"}
        self.refusals: dict[str, list[Json]] = {"messages": [], "reply": []}
        self.keys: list[str] = []
        self.results: list[str] = []
        self.extension: Json = {}
        self.on_refusal: Callable[[], object] = lambda: None
        self.stop: Callable[[], object] = lambda: None

    def respond(self, action: str, key: str) -> Json:
        if action == "messages":
            self.keys.append(key)
        if self.refusals.get(action):
            self.on_refusal()
            return self.refusals[action].pop(0)
        offered = [] if self.results else [self.item]
        responses = {
            "messages": {"id": "a~b/1", "recipients": 1},
            "reply": {"state": "DELIVERED", "reply": self.item, "cursor": "1"},
            "inbox": {"items": offered, "cursor": "1"},
            "leases": {"lease": "1", "lease_ms": 300, "jobs": offered},
            "extend": self.extension,
        }
        if action not in responses:
            self.results.append({"ack": "confirm", "reject": "release"}.get(action, action))
            self.stop()
        return responses.get(action, {})


class Exchange(BaseHTTPRequestHandler):
    server: Router

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        response = self.server.respond(self.path.split("?")[0].split("/")[-1], self.headers["Idempotency-Key"])
        self.send_response(response.get("status", 200))
        self.send_header("Retry-After", str(response.get("wait", 0)))
        self.end_headers()
        self.wfile.write(json.dumps(response).encode())

    do_GET = do_POST


@pytest.fixture
def router() -> Iterator[Router]:
    with Router() as server:
        threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        yield server
        server.shutdown()


def consume(router: Router, loop: str, token: Any = "token") -> None:
    """Replies to the message with a single attempt."""
    style, method = loop.split()
    client: Any = (Client if style == "blocking" else AsyncClient)(router.url, token, tls=NO_AUTHORITIES)
    router.stop = client.stop

    def start() -> Any:
        def handle(message: Message) -> Any:
            return client.reply(message, "answer")

        return client.work("q", handle) if method == "work" else client.listen(handle, max_attempts=1)

    async def main() -> None:
        async with client:
            await start()

    if style == "blocking":
        with client:
            start()
    else:
        asyncio.run(main())


LOOPS = ["blocking listen", "blocking work", "asyncio listen", "asyncio work"]


@pytest.mark.parametrize("loop", LOOPS)
def test_only_the_reply_is_repeated(router: Router, loop: str) -> None:
    router.refusals["messages"] = [refusal("INBOX_FULL"), refusal("OUTCOME_UNKNOWN", 504), refusal("BAD_TOKEN", 401, False)]

    consume(router, loop, token=lambda: "renewed")

    assert router.results == ["confirm"]
    assert len(router.keys) == 4
    assert len(set(router.keys)) == 1


@pytest.mark.parametrize("loop", LOOPS)
def test_a_stop_ends_the_wait_and_spares_the_attempt(router: Router, loop: str) -> None:
    router.refusals["messages"] = [refusal("RATE_LIMITED", retry_after=600)]
    router.on_refusal = lambda: threading.Timer(0.05, router.stop).start()

    consume(router, loop)

    assert router.results == (["return"] if loop.endswith("work") else [])


@pytest.mark.parametrize("end", ["cancellation", "time to live", "permanent refusal"])
def test_the_wait_is_bounded(router: Router, end: str) -> None:
    permanent = end == "permanent refusal"
    router.refusals["messages"] = [refusal("BAD_TOKEN", 401, False) if permanent else refusal("RATE_LIMITED", retry_after=600)]
    if end == "cancellation":
        router.extension = {"cancelled": ["q/1"]}
    elif end == "time to live":
        router.item["expires_at"] = "2027-01-01T00:00:00.2Z"

    consume(router, "asyncio work")

    assert router.results == ["return" if end == "time to live" else "release"]


def test_a_reply_outside_a_handler_fails_at_once(router: Router) -> None:
    router.refusals["messages"] = [refusal("RATE_LIMITED", retry_after=600)]

    with Client(router.url, "token", tls=NO_AUTHORITIES) as client, pytest.raises(PeerLinkError, match="RATE_LIMITED"):
        client.reply(Message._of(router.item), "answer")


def test_a_request_outlasts_its_jwt(router: Router) -> None:
    router.refusals["reply"] = [refusal("BAD_TOKEN", 401, False)]

    with Client(router.url, lambda: "renewed", tls=NO_AUTHORITIES) as client:
        assert client.request("b", "question").id == "q/1"


def test_a_suspension_ends_a_request_with_its_own_code(router: Router) -> None:
    router.refusals["reply"] = [refusal("SUSPENDED", 403, False)]

    with Client(router.url, "token", tls=NO_AUTHORITIES) as client, pytest.raises(NoReplyError) as raised:
        client.request("b", "question")

    assert (raised.value.code, raised.value.id) == ("SUSPENDED", "a~b/1")
