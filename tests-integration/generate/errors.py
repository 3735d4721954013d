"""Writes the error codes into the SDKs and the manual. The router and the command line read the descriptors instead."""

import html
import re

from checkout import notice, read, wrap
from schema import Error, SchemaError

JAVA = "client/src/main/java/io/peerlink/client/ErrorCode.java"
MANUAL = "docs/errors.md"
NOTICE = notice("errors.proto and sdk_errors.proto")
SDKS = ["Java", "JavaScript", "Python"]


def generate(errors: list[Error]) -> dict[str, str]:
    return {
        JAVA: java(read(JAVA), errors),
        "client/js/src/categories.js": javascript(by_category(errors, "JavaScript")),
        "client/python/src/peerlink/_categories.py": python(by_category(errors, "Python")),
        MANUAL: manual(read(MANUAL), errors),
    }


def by_category(errors: list[Error], sdk: str) -> dict[str, list[str]]:
    codes: dict[str, list[str]] = {}
    for error in errors:
        if error.occurs_in(sdk):
            codes.setdefault(error.traits["category"], []).append(error.name)
    return codes


def java(source: str, errors: list[Error]) -> str:
    """Appends the missing constants, so that the others keep their ordinals and their Javadoc."""
    constants, _, rest = source.partition(";\n\n    /**")
    for error in errors:
        if error.occurs_in("Java") and not re.search(rf"^    {error.name}\b", constants, re.MULTILINE):
            text = html.escape(re.sub(r"\[([^]]*)]\([^)]*\)", r"\1", error.text), quote=False)
            text = re.sub(r"`([^`]*)`", r"{@code \1}", text)
            constants += f",\n    /**\n{wrap(text, '     * ', '     * ', 120)}     */\n    {error.name}"
    return f"{constants};\n\n    /**{rest}"


def javascript(codes: dict[str, list[str]]) -> str:
    rows = "".join(wrap(f"{category}: `{' '.join(names)}`,", "  ", "    ") for category, names in codes.items())
    return f"""// {NOTICE}

/** The codes of each category, separated by white space. */
export const CODES = {{
{rows}}};

/** @typedef {{keyof typeof CODES}} ErrorCategory */
"""


def python(codes: dict[str, list[str]]) -> str:
    categories = "".join(f'    "{category}",\n' for category in codes)
    rows = "".join(f'    "{name}": "{category}",\n' for category, names in codes.items() for name in names)
    return f'''"""{NOTICE}"""

from typing import Literal

ErrorCategory = Literal[
{categories}]

CATEGORIES: dict[str, ErrorCategory] = {{
{rows}}}
'''


def manual(page: str, errors: list[Error]) -> str:
    """Replaces the list in each category's section, and keeps the text around it."""
    for category in {error.traits["category"] for error in errors}:
        found = re.search(rf"^## {category}\n\n(?:.+\n)+\n((?:- .*\n(?:  .*\n)*)*)", page, re.MULTILINE)
        if not found:
            raise SchemaError(f"{MANUAL} needs a section {category} that begins with one paragraph")
        listed = entries([error for error in errors if error.traits["category"] == category])
        page = page[: found.start(1)] + listed + page[found.end(1) :]
    return page


def entries(errors: list[Error]) -> str:
    synonyms: list[list[Error]] = []
    for error in errors:
        if error.text:
            synonyms.append([])
        synonyms[-1].append(error)
    return "".join(wrap(f"{', '.join(map(heading, codes))}: {codes[0].text}", "- ", "  ") for codes in synonyms)


def heading(error: Error) -> str:
    facts = [sdk for sdk in SDKS if "sdks" in error.traits and error.occurs_in(sdk)]
    forms = {"retryable": "retryable", "http": "HTTP {}", "grpc": "`{}`", "exit": "exit {}"}
    facts += [form.format(error.traits[key]) for key, form in forms.items() if key in error.traits]
    return f"`{error.name}` ({', '.join(facts)})"
