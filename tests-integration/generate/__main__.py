"""Rewrites the files that derive from the protocol's schema and from the OpenAPI document."""

import argparse
import json
import sys

import errors
import http_reference
import javascript_results
import operations
import python_results
from checkout import COMMAND, read, write
from schema import SchemaError, read_errors, read_rpcs

OPENAPI = "server/src/main/resources/io/peerlink/server/edge/web/routes/openapi.json"


def generate() -> dict[str, str]:
    """Returns the content of each file by its path."""
    openapi = json.loads(read(OPENAPI))
    return {
        **errors.generate(read_errors()),
        **operations.generate(read_rpcs()),
        "client/js/src/results.js": javascript_results.generate(openapi),
        "client/python/src/peerlink/results.py": python_results.generate(openapi),
        "docs/http-reference.md": http_reference.Reference(openapi).page(),
    }


def main() -> None:
    parser = argparse.ArgumentParser(prog=COMMAND, description=__doc__)
    parser.add_argument("--check", action="store_true", help="exit with 1 if a file is out of date, and change nothing")
    check = parser.parse_args().check
    try:
        stale = {path: content for path, content in generate().items() if read(path) != content}
    except SchemaError as error:
        sys.exit(f"error: {error}")
    if check and stale:
        sys.exit(f"error: run {COMMAND} to update {', '.join(stale)}")
    for path, content in stale.items():
        write(path, content)
        print(f"Updated {path}")


main()
