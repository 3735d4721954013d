"""Prints the API of the package in a source directory, for the compatibility check: a subject and one fact about it per line."""

import importlib
import inspect
import sys
from collections.abc import Callable, Iterator
from unittest.mock import MagicMock


def facts(function: Callable[..., object]) -> Iterator[str]:
    yield "async" if inspect.iscoroutinefunction(function) else "blocking"
    parameters = [each for each in inspect.signature(function).parameters.values() if each.name != "self"]
    for position, each in enumerate(parameters):
        name = f"parameters[{each.name}]"
        if each.kind != each.KEYWORD_ONLY:
            yield f"{name}.position = {position}"
        if each.kind in (each.VAR_POSITIONAL, each.VAR_KEYWORD):
            yield f"{name}.variadic = true"
        elif each.default is each.empty:
            yield name
            yield f"{name}.required = true"
        else:
            yield name
            yield f"{name}.default = {each.default!r}"


def describe(name: str, exported: type) -> Iterator[tuple[str, str]]:
    for base in exported.__mro__[1:]:
        if issubclass(base, Exception) or base.__name__ in sys.modules["peerlink"].__all__:
            yield name, f"extends {base.__name__}"
    for member, value in inspect.getmembers(exported):
        if inspect.isfunction(value) and (member[0] != "_" or member in ("__init__", "__enter__", "__aenter__")):
            yield from ((f"{name}.{member}", fact) for fact in facts(value))
        elif member[0] != "_" and not hasattr(Exception, member):
            yield name, f"attribute {member}"


def main(source: str) -> None:
    sys.path.insert(0, source)
    # Signatures do not depend on httpx, so it need not be installed.
    sys.modules["httpx"] = MagicMock()
    package = importlib.import_module("peerlink")
    for name in package.__all__:
        print("peerlink", name, sep="\t")
        if inspect.isclass(exported := getattr(package, name)):
            for subject, fact in describe(name, exported):
                print(subject, fact, sep="\t")


if __name__ == "__main__":
    main(sys.argv[1])
