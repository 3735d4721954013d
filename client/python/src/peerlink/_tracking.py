"""The loop of `track`."""

import asyncio
from collections.abc import Awaitable, Callable

from ._errors import PeerLinkError
from ._transport import backoff
from ._types import Recipient, Status

# Returns the page of a message's status that follows a name.
StatusPages = Callable[[str | None], Awaitable[Status]]

_ENDS = {"FAILED": "MESSAGE_FAILED", "EXPIRED": "MESSAGE_EXPIRED", "CANCELLED": "MESSAGE_CANCELLED", "LEFT": "RECIPIENT_LEFT"}


async def wait_for_state(pages: StatusPages, id: str, goal: str, peer: str | None, timeout: float | None) -> Recipient:
    limit = asyncio.timeout(timeout)
    try:
        async with limit:
            polls = 0
            while not (found := await _poll(pages, goal, peer)):
                await asyncio.sleep(backoff(polls, 1))
                polls += 1
    except TimeoutError:
        if not limit.expired():
            raise
        raise PeerLinkError(
            "TIMEOUT", f"{id} is not yet {goal}", "do not send it again; it may still arrive", retryable=True
        ) from None
    if found.state in _ENDS:
        message = f"{id} ended as {found.state} for {found.peer}" + (f": {found.reason}" if found.reason else "")
        outcome = {"id": id, "state": found.state, "peer": found.peer, "reason": found.reason}
        raise PeerLinkError(_ENDS[found.state], message, "send a new message if it is still needed", problem=outcome)
    return found


async def _poll(pages: StatusPages, goal: str, peer: str | None) -> Recipient | None:
    """Returns the recipient if it has reached the goal, or never will."""
    try:
        status = await pages(None)
        # A job is never READ.
        if status.job:
            return next((each for each in status.recipients if each.state != "SENT"), None)
        if peer is None and len(status.recipients) != 1:
            raise ValueError(f"{status.id} does not have exactly one recipient, so name a peer")
        while not (found := [each for each in status.recipients if peer is None or each.peer == peer.lower()]):
            if not status.more or not status.recipients:
                raise PeerLinkError(
                    "UNKNOWN_NAME", f"{peer} is not a recipient of {status.id}", "list the recipients with status"
                )
            status = await pages(status.recipients[-1].peer)
        return found[0] if found[0].state in (goal, "READ", *_ENDS) else None
    except PeerLinkError as error:
        if not error.retryable:
            raise
        await asyncio.sleep(error.retry_after or 0)
        return None
