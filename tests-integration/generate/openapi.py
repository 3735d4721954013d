"""Looks up schemas in the OpenAPI document."""

from typing import Any

Schema = dict[str, Any]


def find(document: Schema, place: str) -> Schema:
    """Returns the schema with this name, or the successful response of an operation such as `get /me`."""
    if " " not in place:
        schema: Schema = document["components"]["schemas"][place]
    else:
        method, path = place.split()
        responses = document["paths"][f"/v1{path}"][method]["responses"]
        schema = responses[min(responses)]["content"]["application/json"]["schema"]
    return schema


def referenced(schema: Schema) -> str:
    """Returns the name of the schema that this one refers to, or an empty string."""
    return str(schema.get("$ref", "")).rpartition("/")[2]
