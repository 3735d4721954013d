"""The warehouse. It takes the steps of each order from a queue, and replies with their results."""

import os
import time

from peerlink import Client, Job, Reject

RESULTS = {"pack": "The parcel is packed", "label": "The label is printed", "ship": "The parcel is on its way"}

client = Client(os.environ["PEERLINK_URLS"].split(","), os.environ["PEERLINK_TOKEN"])


def run_step(job: Job) -> None:
    task = job.json()
    if task["step"] not in RESULTS:
        raise Reject("unknown step")
    time.sleep(1)  # The real work goes here. If the worker dies, another one gets the job.
    client.reply(job, {"order": task["order"], "result": RESULTS[task["step"]]})


client.join("shipping")
client.work("shipping", run_step, concurrency=4)
