"""Where `follow` keeps its position."""

import os
import re
import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Protocol

_HEADER = "peerlink follow 1"
_ENTRY = re.compile("([!-~]+) ([ -~]*);")
_OUTDATED_LINES_MIN = 1_000


class FollowStore(Protocol):
    """Holds the position of one follower, as a dict or a `FileStore` does. It may lose its latest writes, which repeats events.

    It must not keep a write and lose an earlier one, because that can lose events.
    The follower calls it on the event loop, and never while the handler runs.
    """

    def get(self, key: str, /) -> str | None: ...

    def __setitem__(self, key: str, value: str, /) -> None: ...

    def keys(self) -> Iterable[str]: ...


class FileStore:
    """A follower's position in a file, which the Java and JavaScript clients can also use. One process at a time may use it.

    Each write appends a line, and the file is rewritten once most of its lines are outdated. A file of another kind is refused.
    """

    def __init__(self, path: str | os.PathLike[str]) -> None:
        self._path = Path(path)
        self._values: dict[str, str] = {}
        self._lines = 0
        text = self._path.read_text("latin-1") if self._path.exists() else ""
        header, *lines = text.split("\n")
        if text and header != _HEADER:
            raise ValueError(f"{self._path} is not the state of a follower")
        for line in lines:
            # The lines after a damaged one could skip the events that it covered.
            if not (entry := _ENTRY.fullmatch(line)):
                break
            self._values[entry[1]] = entry[2]
        self._rewrite()

    def get(self, key: str, /) -> str | None:
        return self._values.get(key)

    def __setitem__(self, key: str, value: str, /) -> None:
        if self._lines > 2 * len(self._values) + _OUTDATED_LINES_MIN:
            self._rewrite()
        # If the append fails, the file may end with a part of the line, so the next write rewrites it.
        lines, self._lines = self._lines, sys.maxsize
        with self._named_errors(), self._path.open("ab") as file:
            file.write(f"{key} {value};\n".encode("ascii"))
        self._lines = lines + 1
        self._values[key] = value

    def keys(self) -> list[str]:
        return list(self._values)

    def _rewrite(self) -> None:
        temporary = self._path.with_name(self._path.name + ".new")
        try:
            with self._named_errors(), temporary.open("w", encoding="ascii", newline="\n") as file:
                file.write(_HEADER + "\n")
                file.writelines(f"{key} {value};\n" for key, value in self._values.items())
                file.flush()
                os.fsync(file.fileno())
            temporary.replace(self._path)
        finally:
            temporary.unlink(missing_ok=True)
        self._lines = len(self._values)

    @contextmanager
    def _named_errors(self) -> Iterator[None]:
        """Adds the path, which Python omits from the error of a write."""
        try:
            yield
        except OSError as error:
            error.filename = error.filename or str(self._path)
            raise
