"""Reads the server-sent events of `GET /v1/signals`."""

import json
import ssl
from collections.abc import AsyncGenerator

import httpx

from ._errors import PeerLinkError
from ._types import Json

# JSON can need six bytes for each byte of the largest body.
_LINE_BYTES_MAX = 8 << 20
_DATA = b"data:"


async def signals(response: httpx.Response) -> AsyncGenerator[Json, None]:
    """Yields the signals of an open response. It never ends without an error, because a stream has no regular end."""
    rest = bytearray()
    try:
        # aiter_lines would also split at the Unicode line separators in a text.
        async for chunk in response.aiter_bytes():
            *ends, start = chunk.split(b"\n")
            for end in ends:
                line, rest = rest + end, bytearray()
                if line.startswith(_DATA):
                    yield _signal(line[len(_DATA) :])
            rest += start
            if len(rest) > _LINE_BYTES_MAX:
                raise _broken("an event is too large")
    except (httpx.RequestError, ssl.SSLError) as error:
        raise _broken(repr(error)) from None
    raise _broken("the router ended it")


def _signal(data: bytearray) -> Json:
    signal: Json = json.loads(data)
    if signal["type"] == "error":
        # A new stream recovers from these two, although a repeat on the same one would not.
        retryable = signal["retryable"] or signal["code"] in ("INTERNAL", "UNKNOWN_INCARNATION")
        raise PeerLinkError(signal["code"], signal["message"], signal["hint"], retryable, signal)
    return signal


def _broken(cause: str) -> PeerLinkError:
    return PeerLinkError("UNAVAILABLE", f"the signal stream broke: {cause}", "check the routers", True)
