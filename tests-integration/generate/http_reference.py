"""Writes `docs/http-reference.md`."""

import json
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from checkout import COMMAND

Json = dict[str, Any]

INTRODUCTION = f"""# HTTP reference

This page lists every operation of the HTTP API. [HTTP API](http-api.md) explains how the operations work together,
and has examples.

- **Credentials.** A *peer token* is an [API token or a JWT](access.md), and an *operator token* is
  [signed with an operator's key](access.md#operator-tokens). Send either as `Authorization: Bearer TOKEN`.
- **Parameters.** Query parameters and headers are optional unless they are marked as required.
- **Bodies** are JSON unless another content type is named. The router refuses a request with an unknown field or query parameter.
  Later versions may add fields to a response.
- **Errors.** Every operation can fail with a [Problem](#problem), which carries an [error code](errors.md). A failed request has
  changed nothing, unless its status is 424 or 504 or the problem has the field `lost` or `id`.
- **Terms.** To *acknowledge* a message means to [confirm](concepts.md#inboxes-and-cursors) it.

The page is generated from `openapi.json`, which every router serves at `/v1/openapi.json`. To change the page, edit that file
in a checkout and run `{COMMAND}`.
"""


class Subject(NamedTuple):
    """A section of the page. It holds the operations that have the tag and whose path contains the pattern."""

    title: str
    manual: str
    tag: str
    pattern: str = ""


# A subject without a pattern gets the operations that the other subjects of its tag leave.
SUBJECTS = [
    Subject("Accounts", "[Access control](access.md)", "account"),
    Subject("Signing in", "[Signing in](signing-in.md)", "sign-in"),
    Subject("Pushes and mail", "[Pushes and mail](notifications.md)", "notifications"),
    Subject("Messages", "[Sending](http-api.md#sending)", "messages"),
    Subject("Inbox", "[Receiving](http-api.md#receiving)", "inbox"),
    Subject("Requests and replies", "[Request and reply](http-api.md#request-and-reply)", "replies"),
    Subject("Schedules", "[Scheduling](after-the-send.md#scheduling)", "messages", "/scheduled"),
    Subject("Groups", "[Groups](groups.md)", "groups"),
    Subject("Chat", "[Chat on several devices](chat.md)", "chat"),
    Subject("Profiles", "[Names](chat.md#names)", "directory"),
    Subject("Queues", "[Managing a queue](services.md#managing-a-queue)", "queues"),
    Subject("Workers", "[Workers](services.md#workers)", "queues", "/leases"),
    Subject("Jobs and dead letters", "[Jobs and services](services.md)", "queues", "/(jobs|dead|scheduled)"),
    Subject("Webhooks", "[Webhooks](webhooks.md)", "webhooks"),
    Subject("Back ends", "[Back ends](access.md#back-ends)", "back ends"),
    Subject("Discovery", "[HTTP API](http-api.md)", "cluster", "/(info|leader|openapi.json)$"),
    Subject("Administering routers", "[Operating a cluster](operating.md)", "cluster"),
    Subject("Administering peers", "[Operators](access.md#operators)", "cluster", "/(peers|invites|names|erasures)"),
    Subject("Administering groups", "[Operators and managed groups](governing.md#operators)", "cluster", "/cluster/groups"),
    Subject("Administering queues", "[Managing a queue](services.md#managing-a-queue)", "cluster", "/cluster/queues"),
    Subject(
        "Administering messages and webhooks",
        "[Inspecting a cluster](http-api.md#inspecting-a-cluster)",
        "cluster",
        "/cluster/(messages|scheduled|webhooks|hold)",
    ),
]

BOUNDS = {
    "minimum": "at least {}",
    "maximum": "at most {}",
    "maxLength": "at most {} characters",
    "maxItems": "at most {} items",
    "default": "default `{}`",
}
FORMATS = {"date-time": "time", "binary": "bytes"}
IDENTIFIER = re.compile(
    r"`[^`]*`"
    r"|\b[a-z][a-z0-9]*[_~=.][\w./=-]*\w"  # fields, configuration keys and conversation ids
    r"|\b[A-Z]+(?:_[A-Z]+)+\b"  # error codes
    r"|\b(?:SENT|DELIVERED|EXPIRED|FAILED|CANCELLED|READY|LEASED|HIDDEN|DELETED|PURGED)\b"
)
# These descriptions only repeat the status code.
PLAIN_STATUSES = {"OK", "Created"}


class Operation(NamedTuple):
    method: str
    path: str
    details: Json

    @property
    def request(self) -> str:
        return f"`{self.method.upper()} {self.path}`"

    @property
    def subject(self) -> Subject:
        matches = [each for each in SUBJECTS if each.tag in self.details["tags"] and re.search(each.pattern, self.path)]
        if not matches:
            raise ValueError(f"add a subject for {self.request} to SUBJECTS")
        return max(matches, key=lambda each: bool(each.pattern))


def link(heading: str) -> str:
    """Links to a heading of the page by the anchor that GitHub gives it."""
    anchor = re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
    return f"[{heading}](#{anchor})"


def prose(text: str) -> str:
    """Marks the identifiers in a description as code, unless they are marked already."""
    return IDENTIFIER.sub(lambda match: literal(match[0].strip("`")), text)


def either(choices: list[str]) -> str:
    return " or ".join(filter(None, [", ".join(choices[:-1]), choices[-1]]))


def literal(value: str | None) -> str:
    return "null" if value is None else f"`{value}`"


def alternatives(schema: Json) -> list[Json]:
    return list(schema.get("oneOf") or schema.get("anyOf") or [])


def credential(security: list[dict[str, list[str]]]) -> str:
    """Describes a list of security requirements, of which a caller must meet one."""
    scopes = [" and ".join(map(literal, each["peer"])) for each in security if "peer" in each]
    choices = []
    if scopes:
        noun = "scopes" if " and " in scopes[0] else "scope"
        choices.append(f"a peer token with the {noun} {either(scopes)}" if all(scopes) else "any peer token")
    if any("operator" in each for each in security):
        choices.append("an operator token")
    return ", or ".join(choices) or "none"


class Reference:
    """Renders one OpenAPI document. The methods that yield return blocks or list items of Markdown."""

    def __init__(self, document: Json) -> None:
        self.schemas: dict[str, Json] = document["components"]["schemas"]
        self.shared_parameters: dict[str, Json] = document["components"]["parameters"]
        self.operations = [
            Operation(method, path, details) for path, methods in document["paths"].items() for method, details in methods.items()
        ]

    def page(self) -> str:
        titles = [subject.title for subject in SUBJECTS] + ["Types"]
        blocks = [INTRODUCTION.strip(), "## Contents", "\n".join(f"- {link(title)}" for title in titles)]
        for subject in SUBJECTS:
            blocks += self.section(subject)
        blocks += ["## Types", "A *time* is an RFC 3339 string, such as `2030-01-31T09:00:00Z`."]
        for name, schema in sorted(self.schemas.items()):
            blocks += self.definition(name, schema)
        return "\n\n".join(filter(None, blocks)) + "\n"

    def section(self, subject: Subject) -> Iterator[str]:
        operations = [each for each in self.operations if each.subject == subject]
        yield f"## {subject.title}"
        yield f"See {subject.manual} for the explanation."
        rows = [f"| {link(each.request)} | {prose(each.details['summary'])} |" for each in operations]
        yield "\n".join(["| Request | Purpose |", "|---|---|", *rows])
        for operation in operations:
            yield from self.operation(operation)

    def operation(self, operation: Operation) -> Iterator[str]:
        details = operation.details
        yield f"### {operation.request}"
        yield prose(f"{details['summary']}. {details.get('description', '')}").strip()
        yield f"**Credential:** {credential(details['security'])}."
        if "parameters" in details:
            yield "**Parameters**"
            yield "\n".join(map(self.parameter, details["parameters"]))
        if "requestBody" in details:
            body = details["requestBody"]
            yield from self.content("Body", prose(body.get("description", "")), body["content"])
        for status, response in details["responses"].items():
            if status != "default":
                note = "" if response["description"] in PLAIN_STATUSES else prose(response["description"]).rstrip(".") + "."
                yield from self.content(f"Response {status}", note, response.get("content", {}))

    def parameter(self, parameter: Json) -> str:
        if "$ref" in parameter:
            parameter = self.shared_parameters[parameter["$ref"].rpartition("/")[2]]
        place = parameter["in"]
        if place != "path" and parameter.get("required"):
            place += ", required"
        return f"- `{parameter['name']}` ({place}; {self.summary(parameter['schema'])}){self.explanation(parameter)}"

    def content(self, label: str, note: str, content: Json) -> Iterator[str]:
        schema = content.get("application/json", {}).get("schema")
        fields = "" if schema is None else "\n".join(self.fields(schema))
        if schema is None:
            kind = either([literal(each) for each in content]) + "." if content else "no body."
        else:
            kind = "" if fields else self.summary(schema) + "."
        text = " ".join(filter(None, [kind, note]))
        yield f"**{label}:** {text}" if text else f"**{label}**"
        yield fields

    def definition(self, name: str, schema: Json) -> Iterator[str]:
        yield f"### {name}"
        yield prose(schema.get("description", ""))
        if alternatives(schema):
            yield "It has one of these forms:"
            yield "\n".join(line for each in alternatives(schema) for line in self.form(each))
            return
        if "properties" not in schema:
            yield f"Type: {self.summary(schema, defining=True)}."
        if "examples" in schema:
            yield "Examples: " + ", ".join(map(literal, schema["examples"])) + "."
        yield "\n".join(self.fields(schema, defining=True))

    def form(self, schema: Json) -> Iterator[str]:
        parts = schema.get("allOf", [schema])
        bases = [self.summary(part) for part in parts if self.name(part)]
        fields = [f"  {line}" for part in parts for line in self.fields(part)]
        yield f"- {' and '.join(bases) or 'An object'}{' with these fields' if fields else ''}{self.explanation(schema)}"
        yield from fields

    def fields(self, schema: Json, defining: bool = False) -> Iterator[str]:
        """Lists the fields of an object or of an array's items. A named type is listed only in its definition."""
        if self.name(schema) and not defining:
            return
        if "items" in schema:
            yield from self.fields(schema["items"])
        for name, field in schema.get("properties", {}).items():
            optional = "" if name in schema.get("required", []) else "; optional"
            yield f"- `{name}` ({self.summary(field)}{optional}){self.explanation(field)}"
            yield from (f"  {line}" for line in self.fields(field))

    def name(self, schema: Json) -> str | None:
        """Returns the name of the type that the schema refers to, or of the object or array that it repeats."""
        if "$ref" in schema:
            return str(schema["$ref"]).rpartition("/")[2]
        if "properties" in schema or "items" in schema:
            return next((name for name, named in self.schemas.items() if named == schema), None)
        return None

    def summary(self, schema: Json, defining: bool = False) -> str:
        """Describes a type and its bounds in a few words."""
        bounds = [text.format(json.dumps(schema[key]).strip('"')) for key, text in BOUNDS.items() if key in schema]
        pattern = [f"matching `{schema['pattern']}`"] if "pattern" in schema else []
        name = None if defining else self.name(schema)
        return ", ".join([link(name) if name else self.kind(schema), *bounds, *pattern])

    def kind(self, schema: Json) -> str:
        if "const" in schema:
            return "always " + literal(schema["const"])
        if "enum" in schema:
            return either([literal(each) for each in schema["enum"]])
        if alternatives(schema):
            return either([self.summary(each) for each in alternatives(schema)])
        if "items" in schema:
            return "array of " + self.summary(schema["items"])
        if isinstance(schema.get("additionalProperties"), dict):
            return "map of " + self.summary(schema["additionalProperties"])
        types = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
        string = "Base64 string" if "contentEncoding" in schema else FORMATS.get(schema.get("format", ""), "string")
        return either([string if each == "string" else each for each in types])

    @staticmethod
    def explanation(described: Json) -> str:
        return ". " + prose(described["description"]) if "description" in described else ""
