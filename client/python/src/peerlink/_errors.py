"""The errors that the client raises, and the exceptions with which a handler chooses its result."""

from ._categories import CATEGORIES, ErrorCategory
from ._durations import Duration, seconds
from ._types import Json


class PeerLinkError(Exception):
    """A request failed. `code` is an error code from the manual, and `problem` is the router's whole response."""

    retry_after: float | None = None
    """With RATE_LIMITED: the seconds to wait before the next attempt, if the response gave them."""

    def __init__(self, code: str, message: str, hint: str = "", retryable: bool = False, problem: Json | None = None) -> None:
        # Exception keeps all arguments, so that task queues can pickle the error.
        super().__init__(code, message, hint, retryable, problem)
        self.code = code
        self.message = message
        self.hint = hint
        self.retryable = retryable
        self.problem = problem or {}

    @property
    def category(self) -> ErrorCategory:
        """The kind of failure, which is the same in every SDK."""
        return CATEGORIES.get(self.code, "OTHER")

    def __str__(self) -> str:
        return f"{self.code}: {self.message}" + (f" ({self.hint})" if self.hint else "")


class OutcomeUnknownError(PeerLinkError):
    """The request may or may not have taken effect. A send is safe to repeat with `idempotency_key` for 24 hours."""

    idempotency_key: str | None = None


class NoReplyError(PeerLinkError):
    """A request was sent, but got no reply. `state` says whether it was delivered, and `id` identifies it."""

    id: str = ""
    state: str = "SENT"

    @property
    def category(self) -> ErrorCategory:
        """The kind of failure. It tells a timeout from a cancellation, which also has the code NO_REPLY."""
        return "CANCELLED" if self.state == "CANCELLED" else super().category


class Reject(Exception):
    """Raise it in a handler to give up. The sender sees FAILED with this reason, and a job becomes a dead letter."""


class Retry(Exception):
    """Raise it in a handler to fail the attempt, and to have the next one start after this time."""

    after: float = 0

    def __init__(self, reason: str, after: Duration) -> None:
        super().__init__(reason)
        self.after = seconds(after)


def reason(failure: BaseException) -> str:
    """Returns the text that a sender sees for a handler's failure. The routers keep 500 bytes of it."""
    try:
        text = str(failure) if isinstance(failure, Reject | Retry) else f"{type(failure).__name__}: {failure}"
    except Exception:
        text = type(failure).__name__
    return text[:500].encode(errors="replace").decode()
