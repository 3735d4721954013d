"""A new Python project that exchanges a message through the installed wheel."""

import os
from importlib.resources import files

from peerlink import Client, Message

TEXT = "hello from Python"

routers: list[str] = [os.environ["ROUTER_URL"]]
alice, bob = Client(routers), Client(routers)
received: list[str] = []


def receive(message: Message) -> None:
    received.append(message.text)
    bob.stop()


alice.register("py-alice")
bob.register("py-bob")
sent = alice.send("py-bob", TEXT)
bob.listen(receive)

assert received == [TEXT], received
assert alice.track(sent.id, timeout=60).state == "DELIVERED"
assert files("peerlink").joinpath("py.typed").is_file()
alice.close()
bob.close()
