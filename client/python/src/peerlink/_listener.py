"""The loop of `listen`."""

import asyncio
from dataclasses import dataclass, field

from ._consumer import LOG, POLL_SECONDS, Consumer
from ._errors import PeerLinkError, Reject, Retry, reason
from ._handlers import Attempt
from ._transport import backoff
from ._types import Json, Message


@dataclass
class Listener:
    """Reads one inbox entry at a time, so that a message which is cancelled or expires while it waits is never handled."""

    consumer: Consumer
    handler: Attempt[Message]
    on_event: Attempt[Json] | None
    max_attempts: int | None
    _failed: tuple[str, int] = field(default=("", 0), init=False)

    async def run(self) -> None:
        query = {"wait": f"{POLL_SECONDS}s", "limit": 1, "notices": True}
        stop = self.consumer.stop
        while not stop.is_set():
            page = await stop.interrupt(self.consumer.persist("GET", "/inbox", query=query, wait=POLL_SECONDS))
            if page and page["items"] and all([await self._handle(item) for item in page["items"]]):
                await self._post("/inbox/ack", {"cursor": page["cursor"]})

    async def _handle(self, item: Json) -> bool:
        """Returns true if the cursor may pass the item."""
        if item["type"] != "received":
            if self.on_event and (failure := await self.on_event(item)) is not None:
                LOG.error("the event handler failed", exc_info=failure)
            return True
        attempt = self._failed[1] + 1 if self._failed[0] == item["id"] else 1
        message = Message._of({**item, "attempt": attempt})
        with self.consumer.handling(message) as handling:
            failure = await self.handler(message)
        if failure is None:
            return True
        if handling.spared and not isinstance(failure, Reject | Retry):
            return False
        if not isinstance(failure, Reject | Retry):
            LOG.error("attempt %d of %s failed", attempt, item["id"], exc_info=failure)
        if isinstance(failure, Reject) or attempt == self.max_attempts:
            await self._post("/inbox/reject", {"cursor": item["cursor"], "reason": reason(failure), "attempts": attempt})
            return True
        self._failed = (item["id"], attempt)
        await self.consumer.stop.interrupt(asyncio.sleep(failure.after if isinstance(failure, Retry) else backoff(attempt, 5)))
        return False

    async def _post(self, path: str, fields: Json) -> None:
        try:
            await self.consumer.persist("POST", path, fields=fields)
        except PeerLinkError as error:
            # Another client confirmed the message first, or a restore replaced the inbox. The next poll shows what is left.
            if error.code not in ("ALREADY_ACKNOWLEDGED", "CLUSTER_CHANGED"):
                raise
