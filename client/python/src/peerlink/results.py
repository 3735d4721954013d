"""The JSON objects that calls return. Times are ISO 8601 strings.

Generated from openapi.json by "python3 tests-integration/generate". Do not edit.
"""

from typing import Literal, NotRequired, TypedDict


class DeadLetterChange(TypedDict):
    count: int
    more: bool


class Group(TypedDict):
    group: str
    private: bool
    history: Literal["joined", "shared"]
    announcements: bool
    members: int
    role: Literal["reader", "member", "admin", "owner"] | None
    visible_after: int
    title: NotRequired[str]
    retention_ms: NotRequired[int]
    managed_by: NotRequired[str | None]
    channel: NotRequired[bool]
    pair: NotRequired[bool]
    topic: NotRequired[str]
    revision: NotRequired[str]


class JobAttempt(TypedDict):
    worker: str
    started_at: str
    ended_at: str | None
    retried_at: NotRequired[str | None]
    result: Literal["IN_PROGRESS", "CONFIRMED", "RELEASED", "REJECTED", "TIMED_OUT"]
    reason: NotRequired[str]
    instance: NotRequired[str]


class ListedJob(TypedDict):
    id: str
    sender: str
    group: NotRequired[str]
    sent_at: str
    expires_at: str
    headers: NotRequired[dict[str, str]]
    in_reply_to: NotRequired[str]
    content_type: str
    text: NotRequired[str]
    body_base64: NotRequired[str]
    retracted: NotRequired[bool]
    bytes: int
    state: Literal["READY", "DELAYED", "LEASED"]
    cancel_requested: NotRequired[bool]
    attempts: int
    earlier_attempts: NotRequired[int]
    until: str | None
    history: list[JobAttempt]
    order_key: NotRequired[str]
    blocked_by: NotRequired[str]


class JobPage(TypedDict):
    jobs: list[ListedJob]
    more: bool
    cursor: NotRequired[str]


class JobPurge(TypedDict):
    count: int


class JobStatus(TypedDict):
    state: Literal["READY", "DELAYED", "LEASED", "CONFIRMED", "DEAD", "FAILED", "EXPIRED", "CANCELLED"]
    cancelled: NotRequired[bool]
    cancel_requested: NotRequired[bool]
    order_key: NotRequired[str]
    attempts: int
    earlier_attempts: NotRequired[int]
    until: str | None
    history: list[JobAttempt]
    blocked_by: NotRequired[str]


class Schedule(TypedDict):
    sender: NotRequired[str]
    schedule: str
    conversation: str
    to: str
    due_at: str
    state: Literal["SCHEDULED", "SENT", "FAILED", "CANCELLED"]
    id: NotRequired[str]
    code: NotRequired[str]
    warning: NotRequired[str]
    reason: NotRequired[str]
    expires_at: NotRequired[str]
    headers: NotRequired[dict[str, str]]
    in_reply_to: NotRequired[str]
    content_type: NotRequired[str]
    text: NotRequired[str]
    body_base64: NotRequired[str]
    order_key: NotRequired[str]
    thread: NotRequired[int]
    mentions: NotRequired[list[str]]


class SchedulePage(TypedDict):
    scheduled: list[Schedule]
    more: bool
    cursor: NotRequired[str]


class ListedReaction(TypedDict):
    key: str
    count: int
    mine: bool


class ListedMessage(TypedDict):
    id: str
    sender: str
    group: NotRequired[str]
    sent_at: str
    expires_at: str
    headers: NotRequired[dict[str, str]]
    in_reply_to: NotRequired[str]
    content_type: str
    text: NotRequired[str]
    body_base64: NotRequired[str]
    retracted: NotRequired[bool]
    withheld: NotRequired[bool]
    imported: NotRequired[bool]
    version: NotRequired[int]
    edited_at: NotRequired[str]
    reactions: NotRequired[list[ListedReaction]]
    states: NotRequired[dict[str, int]]
    order_key: NotRequired[str]
    thread: NotRequired[int]
    mentions: NotRequired[list[str]]
    replies: NotRequired[int]
    last_reply: NotRequired[int]
    omitted_bytes: NotRequired[int]
    placeholder: NotRequired[bool]


class Thread(TypedDict):
    conversation: str
    thread: int
    root: ListedMessage | None
    last_reply: ListedMessage | None
    replies: int
    following: bool
    unread: int
    unread_mentions: int
    first_unread: int | None
    unread_is_minimum: bool


class Webhook(TypedDict):
    owner: str
    url: str
    mode: Literal["deliver", "notify"]
    after_ms: int | None
    paused: bool
    created_at: str
    backlog: int
    failures: int
    last_error: str | None
    last_error_at: str | None
    last_success_at: str | None
    next_attempt_at: str | None
    until: NotRequired[Literal["delivered", "read"]]
    threads: NotRequired[bool]


class WebhookSecret(TypedDict):
    secret: str
    mode: Literal["deliver", "notify"]


class WebhookTest(TypedDict):
    ok: bool
    status: int | None
    error: str | None


class SkippedMember(TypedDict):
    name: str
    code: str
    reason: str


class AddedMembers(TypedDict):
    added: int
    skipped: list[SkippedMember]


class BlockedPeer(TypedDict):
    peer: str


class BlockedPage(TypedDict):
    blocked: list[BlockedPeer]
    more: bool


class Conversation(TypedDict):
    conversation: str
    name: str
    group: bool
    active_at: str | None
    last_message: ListedMessage | None
    read_up_to: int
    unread: int
    unread_is_minimum: bool
    display_name: NotRequired[str]
    revision: NotRequired[str | None]
    muted: NotRequired[bool]
    muted_until: NotRequired[str | None]
    muted_except: NotRequired[Literal["mentions"] | None]
    unread_mentions: NotRequired[int]
    channel: NotRequired[bool]
    private: NotRequired[bool]
    paired_with: NotRequired[str | None]
    first_unread: NotRequired[int | None]
    group_revision: NotRequired[str | None]


class ConversationPage(TypedDict):
    conversations: list[Conversation]
    more: bool
    cursor: NotRequired[str]


class CreatedToken(TypedDict):
    id: str
    scopes: list[Literal["send", "receive", "manage", "self", "interact"]]
    created_at: str
    expires_at: str | None
    label: str
    token: str


class DeadLetter(TypedDict):
    id: str
    sender: str
    group: NotRequired[str]
    sent_at: str
    expires_at: str
    headers: NotRequired[dict[str, str]]
    in_reply_to: NotRequired[str]
    content_type: str
    text: NotRequired[str]
    body_base64: NotRequired[str]
    retracted: NotRequired[bool]
    reason: str
    attempts: int
    worker: str
    failed_at: str
    order_key: NotRequired[str]


class DeadLetterPage(TypedDict):
    dead_letters: list[DeadLetter]
    more: bool


class FeedEntry(TypedDict):
    group: str
    last: int
    revision: str
    trimmed_up_to: int
    deleted: bool
    history_deleted: bool
    settings_revision: str


class FeedPage(TypedDict):
    groups: list[FeedEntry]
    cursor: str
    more: bool


class ListedGroup(TypedDict):
    group: str
    private: NotRequired[bool]
    history: NotRequired[Literal["joined", "shared"]]
    announcements: NotRequired[bool]
    members: NotRequired[int]
    role: NotRequired[str | None]
    visible_after: NotRequired[int]
    title: NotRequired[str]
    retention_ms: NotRequired[int]
    managed_by: NotRequired[str | None]
    channel: NotRequired[bool]
    pair: NotRequired[bool]
    topic: NotRequired[str]
    revision: NotRequired[str]


class GroupPage(TypedDict):
    groups: list[ListedGroup]
    more: bool
    cursor: NotRequired[str]


class Invitation(TypedDict):
    group: str
    title: NotRequired[str]
    invited_by: str
    at: str


class InvitationPage(TypedDict):
    invitations: list[Invitation]
    more: bool


class IssuerUser(TypedDict):
    name: str
    display_name: str
    description: str
    tags: list[str]
    listed: bool
    suspended: bool
    role: NotRequired[Literal["member", "guest"]]
    erased: bool


class ManagedGroupPage(TypedDict):
    groups: list[Group]
    more: bool
    cursor: NotRequired[str]


class Ban(TypedDict):
    peer: str


class BanPage(TypedDict):
    bans: list[Ban]
    more: bool
    cursor: NotRequired[str]


class Reactor(TypedDict):
    message: int
    peer: str
    keys: list[str]


class ReactionPage(TypedDict):
    reactions: list[Reactor]
    more: bool
    cursor: NotRequired[str]


class Me(TypedDict):
    name: str
    scopes: list[Literal["send", "receive", "manage", "self", "interact"]]
    expires_at: str | None


class Member(TypedDict):
    peer: str
    since: str
    role: Literal["reader", "member", "admin", "owner"]
    display_name: NotRequired[str]


class MemberPage(TypedDict):
    members: list[Member]
    more: bool


class PendingMessage(TypedDict):
    id: str
    sender: str


class PendingPage(TypedDict):
    messages: list[PendingMessage]
    waiting: int
    more: bool


class Presence(TypedDict):
    peer: str
    state: Literal["UNKNOWN", "ONLINE", "OFFLINE"]
    last_seen: str | None


class PresenceList(TypedDict):
    peers: list[Presence]


class Profile(TypedDict):
    peer: str
    display_name: str
    description: str
    tags: list[str]


class ProfilePage(TypedDict):
    peers: list[Profile]
    more: bool
    cursor: NotRequired[str]


class PutGroupResult(TypedDict):
    group: str
    private: bool
    history: Literal["joined", "shared"]
    announcements: bool
    members: int
    role: Literal["reader", "member", "admin", "owner"] | None
    visible_after: int
    title: NotRequired[str]
    retention_ms: NotRequired[int]
    managed_by: NotRequired[str | None]
    created: bool
    added: int
    skipped: list[SkippedMember]
    channel: NotRequired[bool]
    pair: NotRequired[bool]
    topic: NotRequired[str]
    revision: NotRequired[str]


class Queue(TypedDict):
    queue: str
    private: bool
    max_attempts: int
    lease_ms: int
    backoff_ms: int
    members: int
    workers: int
    ready: int
    delayed: int
    scheduled: NotRequired[int]
    leased: int
    dead: int
    sent_total: int
    confirmed_total: int
    failed_total: int
    expired_total: int
    cancelled_total: int
    paused: bool
    oldest_ready_at: str | None
    retention_ms: NotRequired[int]
    on_dead: NotRequired[Literal["continue", "block"]]
    blocked: NotRequired[int]


class QueuePage(TypedDict):
    queues: list[Queue]
    more: bool


class ThreadPage(TypedDict):
    threads: list[Thread]
    more: bool
    cursor: NotRequired[str]


class Token(TypedDict):
    id: str
    scopes: list[Literal["send", "receive", "manage", "self", "interact"]]
    created_at: str
    expires_at: str | None
    label: str


class TokenList(TypedDict):
    tokens: list[Token]


class User(TypedDict):
    name: str
    created: bool
    suspended: NotRequired[bool]
