"""The events of `follow`. An event can be reported again, so make its handling idempotent."""

from dataclasses import dataclass

from . import results
from ._types import Message


@dataclass(frozen=True)
class NewMessage:
    """The group's next message, in its current form. It may already be edited or retracted."""

    group: str
    message: Message


@dataclass(frozen=True)
class ChangedMessage:
    """A message that was reported before has been edited, retracted, reacted to or replied to."""

    group: str
    message: Message


@dataclass(frozen=True)
class Group:
    """The group is new to this follower, or its settings or members have changed. It precedes the group's first message."""

    group: str
    info: results.Group
    members: list[results.Member]


@dataclass(frozen=True)
class Deleted:
    """The group was deleted. Its messages stay readable for their retention, unless a `Reset` follows."""

    group: str


@dataclass(frozen=True)
class Reset:
    """Drop the copies of the group's messages above the sequence `after`. Those that are still stored are reported again."""

    group: str
    after: int


@dataclass(frozen=True)
class Gap:
    """The messages with these sequences were trimmed before the follower read them."""

    group: str
    first: int
    last: int


Event = NewMessage | ChangedMessage | Group | Deleted | Reset | Gap
