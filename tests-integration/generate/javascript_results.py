"""Writes the JavaScript client's result types as JSDoc."""

import json

from checkout import notice, wrap
from openapi import Schema, find, referenced
from schema import SchemaError

HEADER = f"""// {notice("openapi.json")}
// The JSON that the HTTP API returns. Times are ISO 8601 strings.
"""
# The client's names for schemas, responses and nested objects. A dot selects a property, or the items of an array property.
TYPES = {
    "AddedMembers": "post /groups/{group}/members",
    "Conversation": "get /conversations.conversations",
    "DeadLetter": "DeadLetter",
    "DeliveryState": "State",
    "FeedEntry": "FeedEntry",
    "FeedPage": "get /issuers/{issuer}/changes",
    "GroupInfo": "Group",
    "HistoryPage": "get /conversations/{name}/messages",
    "Identity": "get /me",
    "Invitation": "get /invitations.invitations",
    "IssuerUser": "get /issuers/{issuer}/users/{subject}",
    "JobAttempt": "JobStatus.history",
    "JobStatus": "JobStatus",
    "ListedJob": "ListedJob",
    "Member": "get /groups/{group}/members.members",
    "NewSignIn": "SignInResult",
    "Profile": "Profile",
    "QueueInfo": "Queue",
    "Reaction": "Message.reactions",
    "Reactor": "get /issuers/{issuer}/groups/{group}/reactions.reactions",
    "RecipientStatus": "Status.recipients",
    "Role": "Role",
    "Schedule": "Schedule",
    "Scope": "Scope",
    "NotificationSettings": "NotificationSettings",
    "SearchPage": "post /search",
    "SignIn": "SignIn",
    "SignInLink": "SignInLink",
    "SignInMethod": "SignInMethod",
    "SignInPreview": "SignInPreview",
    "StateCounts": "Message.states",
    "Status": "Status",
    "StoredMessage": "Message",
    "ThreadInfo": "Thread",
    "TokenInfo": "Token",
}
# Where the released types differ from the document, programs may depend on the difference.
BASES = {"DeadLetter": ["StoredMessage"], "ListedJob": ["StoredMessage", "JobStatus"]}
KEYS = {"StateCounts": "DeliveryState"}
REQUIRED = {"QueueInfo": ["scheduled"]}

SCALARS = {"string": "string", "integer": "number", "number": "number", "boolean": "boolean", "null": "null"}


def generate(document: Schema) -> str:
    def locate(place: str) -> Schema:
        start, *properties = place.split(".")
        schema = find(document, start)
        for key in properties:
            schema = schema["properties"][key]
            schema = schema.get("items", schema)
        return schema

    schemas = {name: locate(place) for name, place in TYPES.items()}

    def reference(schema: Schema) -> str:
        schema = find(document, referenced(schema)) if referenced(schema) else schema
        for name, named in schemas.items():
            if schema is named:
                return name
            if "enum" in named and set(schema.get("enum", [])) == {*named["enum"], None}:
                return f"{name} | null"
        return expression(schema)

    def expression(schema: Schema) -> str:
        if "oneOf" in schema:
            return " | ".join(map(reference, schema["oneOf"]))
        if "enum" in schema:
            return " | ".join(map(json.dumps, schema["enum"]))
        if "properties" in schema:
            return literal(schema, list(schema["properties"]))
        match schema["type"]:
            case "array":
                item = reference(schema["items"])
                return f"({item})[]" if "|" in item else f"{item}[]"
            case "object":
                return f"Record<string, {reference(schema['additionalProperties'])}>"
            case list(types):
                return " | ".join(expression({**schema, "type": each}) for each in types)
            case scalar:
                return SCALARS[scalar]

    def literal(schema: Schema, keys: list[str]) -> str:
        fields = (
            f"{key}{'' if key in schema.get('required', []) else '?'}: {reference(schema['properties'][key])}" for key in keys
        )
        return f"{{{', '.join(fields)}}}"

    def alias(name: str, schema: Schema) -> str:
        if name in KEYS:
            return f"Partial<Record<{KEYS[name]}, {reference(schema['additionalProperties'])}>>"
        if name in BASES:
            inherited = {key for base in BASES[name] for key in schemas[base]["properties"]}
            return " & ".join([*BASES[name], literal(schema, [key for key in schema["properties"] if key not in inherited])])
        return expression(schema)

    def define(name: str, schema: Schema) -> str:
        if referenced(schema):
            raise SchemaError(f"TYPES must map {name} to {referenced(schema)}")
        lines = [schema.get("description", "")]
        if "properties" not in schema or name in BASES:
            lines.append(f"@typedef {{{alias(name, schema)}}} {name}")
        else:
            lines.append(f"@typedef {{object}} {name}")
            for key, value in schema["properties"].items():
                field = key if key in schema.get("required", []) + REQUIRED.get(name, []) else f"[{key}]"
                lines.append(f"@property {{{reference(value)}}} {field} {value.get('description', '')}")
        return f"/**\n{''.join(wrap(line, ' * ', ' *     ' if line[:1] == '@' else ' * ') for line in lines)} */\n"

    return "\n".join([HEADER, *(define(name, schema) for name, schema in schemas.items()), "export {};\n"])
