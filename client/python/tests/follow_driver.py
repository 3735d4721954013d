"""Catches up with the issuer "shop", and prints each event for RoomCopies.java. It crashes after the given number of events.

Usage: follow_driver.py URL TOKEN STATE_FILE EVENTS
"""

import itertools
import os
import sys

from peerlink import Client, FileStore, events

url, token, file, limit = sys.argv[1:]
counter = itertools.count(1)


def describe(message):
    counts = ",".join(sorted(f"{reaction.key}={reaction.count}" for reaction in message.reactions))
    return f"{message.sender}|{'retracted' if message.retracted else message.text}|{counts}"


def fields(event):
    match event:
        case events.NewMessage(message=message):
            return "message", message.sequence, describe(message)
        case events.ChangedMessage(message=message):
            return "changed", message.sequence, describe(message)
        case events.Group(info=info, members=members):
            return "group", 0, info.get("title", "") + "|" + ",".join(sorted(member["peer"] for member in members))
        case events.Reset(after=after):
            return "reset", after, ""
        case events.Gap(first=first, last=last):
            return "gap", first, last
    return "deleted", 0, ""


def show(event):
    kind, number, description = fields(event)
    print(kind, event.group, number, description, sep="\t", flush=True)
    if next(counter) == int(limit):
        os._exit(0)


with Client(url, token) as client:
    client.follow("shop", FileStore(file), show, until_caught_up=True)
