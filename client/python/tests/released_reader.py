"""Does what ReleasedReader.java does, with a release's Python client. The argument is a router's URL."""

import sys

from peerlink import Client

with Client(sys.argv[1]) as old:
    old.register("python-reader")
    old.join("club")
    print("started", flush=True)
    sys.stdin.readline()
    received = []

    def receive(message):
        received.append(message.text)
        if len(received) == 2:
            old.stop()

    old.listen(receive)
    assert received == [message.text for message in old.history("club")] == ["edited", "last"]
    assert old.conversations()["conversations"][0]["unread"] == 2
    assert old.members("club")["members"][0]["peer"] == "editor"
    old.join("hall")
    old.send("hall", "hello")
    assert [message.text for message in old.history("hall")][:2] == ["root", "reply"]
