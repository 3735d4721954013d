"""The checkout's files, and the form of the text that the generator writes into them."""

import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMMAND = "python3 tests-integration/generate"


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def write(path: str, content: str) -> None:
    (ROOT / path).write_text(content, encoding="utf-8")


def notice(source: str) -> str:
    return f'Generated from {source} by "{COMMAND}". Do not edit.'


def wrap(text: str, first: str, rest: str, width: int = 140) -> str:
    """Returns whole lines. The first begins with `first`, and the others with `rest`."""
    lines = textwrap.wrap(
        text, width, initial_indent=first, subsequent_indent=rest, break_long_words=False, break_on_hyphens=False
    )
    return "".join(f"{line}\n" for line in lines)
