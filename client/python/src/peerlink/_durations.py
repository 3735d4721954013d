"""Durations, as callers give them and as the HTTP API takes them."""

import math
from datetime import timedelta
from typing import SupportsFloat

# A number counts seconds.
Duration = float | timedelta


def seconds(value: Duration) -> float:
    if isinstance(value, timedelta):
        return value.total_seconds()
    if not isinstance(value, SupportsFloat):
        raise TypeError(f"a duration must be a number of seconds or a timedelta, not {value!r}")
    if math.isnan(value):
        raise ValueError("a duration must not be NaN")
    return float(value)


def duration(value: Duration | None) -> str | None:
    """Formats a duration in at most nine digits, which routers of every release accept."""
    if value is None:
        return None
    count = seconds(value)
    if not 0 <= count < math.inf:
        raise ValueError(f"a duration must not be negative or infinite: {value}")
    milliseconds = math.ceil(count * 1000)
    return f"{milliseconds}ms" if milliseconds < 10**9 else f"{math.ceil(count)}s"
