"""Lets the reply of a running handler wait out temporary refusals, so that its work is not repeated."""

import asyncio
import time
from collections.abc import Awaitable, Callable

from ._consumer import LOG, Handling
from ._errors import OutcomeUnknownError, PeerLinkError
from ._transport import backoff
from ._types import Job, Json, Message

# A job's abort is a threading.Event, which an event loop cannot await.
_CHECK_SECONDS = 0.1


async def send_reply(send: Callable[[], Awaitable[Json]], message: Message, handling: Handling) -> Json:
    """Repeats the send, which must have an idempotency key, for at most the message's time to live."""
    deadline = time.monotonic() + (message.expires_at - message.sent_at).total_seconds()
    unknown: PeerLinkError | None = None
    failures = 0
    while True:
        try:
            return await send()
        except PeerLinkError as error:
            if not handling.consumer.may_end(error):
                raise
            if failures == 0:
                LOG.warning("the reply to %s waits after %s", message.id, error)
            unknown = error if isinstance(error, OutcomeUnknownError) else unknown
            due = time.monotonic() + (error.retry_after or backoff(failures, 5))
            while True:
                if isinstance(message, Job) and message.aborted.is_set():
                    raise (unknown or error) from error.__cause__
                if handling.consumer.stop.is_set() or time.monotonic() >= deadline:
                    handling.spared = True
                    raise (unknown or error) from error.__cause__
                if time.monotonic() >= due:
                    break
                await asyncio.sleep(min(_CHECK_SECONDS, due - time.monotonic()))
        failures += 1
