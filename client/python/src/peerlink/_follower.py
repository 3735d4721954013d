"""The loop of `follow`."""

import asyncio
import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Literal, cast

from . import events, results
from ._consumer import LOG, POLL_SECONDS, Consumer
from ._errors import PeerLinkError
from ._handlers import Attempt
from ._messages import PAGE_MAX
from ._stores import FollowStore
from ._transport import backoff, segment
from ._types import Json, Page

# No group has a "~" in its name.
_CURSOR_KEY = "~feed"
_NONE = "-"
# A read gets these if the group or the grant has ended since the feed listed the group.
_OUTDATED = ("UNKNOWN_NAME", "UNKNOWN_CONVERSATION", "NOT_A_MEMBER")
_OUTDATED_ENTRIES_MAX = 3


class _Stopped(Exception):
    """Unwinds the follower once it is stopped."""


@dataclass
class _Position:
    """What the handler knows of one group."""

    store: FollowStore
    group: str
    last: int
    revision: str
    settings: str
    saved: str

    @classmethod
    def load(cls, store: FollowStore, group: str) -> "_Position":
        saved = store.get(group) or f"0 {_NONE} {_NONE}"
        if not (parts := re.fullmatch(r"(\d+) (\S+) (\S+)", saved)):
            raise ValueError(f"the store's value for {group} is not a follower's position")
        return cls(store, group, int(parts[1]), parts[2], parts[3], saved)

    def save(self) -> None:
        text = f"{self.last} {self.revision} {self.settings}"
        if text != self.saved:
            self.store[self.group] = text
            self.saved = text


@dataclass
class Follower:
    """Turns the feed into events. It compares each entry with the group's saved position, and reads only what differs.

    A position is saved after its events, and the feed's cursor after the positions of its page, so a crash only repeats events.
    """

    consumer: Consumer
    issuer: str
    store: FollowStore
    handler: Attempt[events.Event]
    until_caught_up: bool
    _in_handler: bool = field(default=False, init=False)

    async def run(self) -> None:
        try:
            await self._read_feed()
        except _Stopped:
            return

    async def _read_feed(self) -> None:
        cursor = self.store.get(_CURSOR_KEY) or _NONE
        # A saved cursor can lie in the initial list of groups. The changes since that list began follow its last page.
        phase: Literal["resuming", "reading", "caught up"] = "reading" if cursor == _NONE else "resuming"
        wait = 0 if self.until_caught_up else POLL_SECONDS
        while not self.until_caught_up or phase != "caught up":
            query = {"after": None if cursor == _NONE else cursor, "limit": PAGE_MAX, "wait": f"{wait}s"}
            page = await _unless("CLUSTER_CHANGED", self._read(self._feed_path, query, wait))
            if page is None:
                # After a restore, the feed does not list the groups that are gone.
                for group in sorted(set(self.store.keys()) - {_CURSOR_KEY}):
                    await self._report(await self._entry(group))
                self.store[_CURSOR_KEY] = cursor = _NONE
                phase = "reading"
                continue
            for entry in page["groups"]:
                await self._report(entry)
            if page["cursor"] != cursor:
                self.store[_CURSOR_KEY] = cursor = page["cursor"]
            if not page["more"]:
                phase = "reading" if phase == "resuming" else "caught up"

    @property
    def _feed_path(self) -> str:
        return f"/issuers/{segment(self.issuer)}/changes"

    async def _entry(self, group: str) -> results.FeedEntry:
        return cast(results.FeedEntry, (await self._read(self._feed_path, {"group": group}))["groups"][0])

    async def _report(self, entry: results.FeedEntry) -> None:
        position = _Position.load(self.store, entry["group"])
        for attempt in range(1, _OUTDATED_ENTRIES_MAX + 1):
            try:
                return await self._advance(entry, position)
            except PeerLinkError as error:
                if self._in_handler or error.code not in _OUTDATED or attempt == _OUTDATED_ENTRIES_MAX:
                    raise
            finally:
                position.save()
            entry = await self._entry(position.group)

    async def _advance(self, entry: results.FeedEntry, position: _Position) -> None:
        group = position.group
        if position.settings != entry["settings_revision"]:
            # The handler may keep the group before the position is saved, so a restore must find the key.
            position.settings = "?"
            position.save()
            await self._emit(events.Deleted(group) if entry["deleted"] else await self._describe(group))
            position.settings = entry["settings_revision"]
        has_copies = position.last > 0 or position.revision != _NONE
        if has_copies and (entry["history_deleted"] or not await self._report_changes(entry, position)):
            after = 0 if entry["history_deleted"] else min(position.last, entry["trimmed_up_to"])
            await self._emit(events.Reset(group, after))
            position.last, position.revision = after, _NONE
        if not entry["history_deleted"]:
            await self._report_messages(entry, position)

    async def _describe(self, group: str) -> events.Group:
        info = cast(results.Group, await self._read(f"/groups/{group}", {}))
        members: list[results.Member] = []
        more = info["members"] > 0
        while more:
            after = members[-1]["peer"] if members else None
            page = await self._read(f"/groups/{group}/members", {"after": after, "limit": PAGE_MAX})
            members += page["members"]
            more = page["more"]
        return events.Group(group, info, members)

    async def _report_changes(self, entry: results.FeedEntry, position: _Position) -> bool:
        """Returns false if the routers cannot list the changes."""
        more = position.revision not in (_NONE, entry["revision"])
        while more:
            query = {"since": position.revision, "limit": PAGE_MAX}
            changes = await _unless("REVISION_EXPIRED", self._read(f"/conversations/{position.group}/changes", query))
            if changes is None:
                return False
            page = Page._of(changes)
            for message in page.messages:
                # A later message is read afterwards, in a form that is at least as new.
                if message.sequence <= position.last:
                    await self._emit(events.ChangedMessage(position.group, message))
            position.revision, more = page.revision, page.more
            position.save()
        return True

    async def _report_messages(self, entry: results.FeedEntry, position: _Position) -> None:
        while position.last < entry["last"]:
            if position.revision == _NONE:
                position.revision = entry["revision"]
            position.save()
            query = {"after": position.last, "limit": PAGE_MAX}
            page = Page._of(await self._read(f"/conversations/{position.group}/messages", query))
            for message in page.messages:
                await self._skip_to(message.sequence - 1, position)
                await self._emit(events.NewMessage(position.group, message))
                position.last = message.sequence
            if not page.more:
                await self._skip_to(entry["last"], position)

    async def _skip_to(self, sequence: int, position: _Position) -> None:
        if sequence > position.last:
            await self._emit(events.Gap(position.group, position.last + 1, sequence))
            position.last = sequence

    async def _emit(self, event: events.Event) -> None:
        async def handle() -> Json:
            if (failure := await self.handler(event)) is not None:
                raise failure
            return {}

        self._in_handler = True
        await self._retrying(handle)
        self._in_handler = False

    async def _read(self, path: str, query: Json, wait: float = 0) -> Json:
        consumer = self.consumer
        return await self._retrying(
            lambda: consumer.stop.interrupt(consumer.transport.request("GET", path, query=query, wait=wait, token=consumer.token))
        )

    async def _retrying(self, call: Callable[[], Awaitable[Json | None]]) -> Json:
        """Repeats a call after a temporary error. The call returns None if a stop has interrupted it."""
        failures = 0
        while not self.consumer.stop.is_set():
            try:
                if (result := await call()) is not None:
                    return result
            except PeerLinkError as error:
                if not self.consumer.may_end(error) or (self.until_caught_up and error.category != "LIMITED"):
                    raise
                LOG.warning("retrying after %s", error)
                await self.consumer.stop.interrupt(asyncio.sleep(max(backoff(failures, 5), error.retry_after or 0)))
                failures += 1
        raise _Stopped


async def _unless(code: str, request: Awaitable[Json]) -> Json | None:
    try:
        return await request
    except PeerLinkError as error:
        if error.code != code:
            raise
        return None
