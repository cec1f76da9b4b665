"""The broker has exactly the exchanges, queues and bindings of the document."""

import fnmatch

from definitions import MARKER
from PublishedContract.contract import CONTRACT, amqp_binding


def test_topology(running):
    all_exchanges, all_queues, all_bindings = (
        running.servers.api("GET", kind, running.name) for kind in ("exchanges", "queues", "bindings"))
    # Exclusive queues, and those that services create when they need them, are not part of the topology.
    made = [channel["x-queue"]["makes"] for channel in CONTRACT.channels.values() if "makes" in channel.get("x-queue", {})]
    own = {queue["name"] for queue in all_queues if queue["exclusive"] or any(fnmatch.fnmatch(queue["name"], name) for name in made)}
    ladders = [ladder for ladder in CONTRACT.ladders() if set(ladder) <= {queue["name"] for queue in all_queues}]
    assert ladders, "the retry queues of one setting of FAST_RETRY exist"

    exchanges, queues, bindings = _documented(ladders)
    assert exchanges == {exchange["name"]: {field: exchange[field] for field in ("type", "durable", "auto_delete", "arguments")}
                         for exchange in all_exchanges if exchange["name"] not in ("", MARKER) and not exchange["name"].startswith("amq.")}
    assert queues == {queue["name"]: {field: queue[field] for field in ("durable", "auto_delete", "arguments")}
                      for queue in all_queues if queue["name"] not in own}
    assert bindings == {(binding["source"], binding["destination"], binding["routing_key"])
                        for binding in all_bindings if binding["source"] and binding["destination"] not in own}


def _documented(ladders) -> tuple:
    exchanges, queues, bindings = {}, {}, set()
    for channel in CONTRACT.channels.values():
        amqp = amqp_binding(channel)
        # A channel with delays stands for one queue per delay, and one with queues for one more queue for each of them.
        delays = [delay for ladder in ladders for delay in ladder.items()] if "x-delays" in channel else [(None, 0)]
        if "enum" in channel.get("parameters", {}).get("queue", {}):
            delays = [(channel["address"].replace("{queue}", queue), 0) for queue in channel["parameters"]["queue"]["enum"]]
        for name, milliseconds in delays:
            blanks = {"{milliseconds}": milliseconds, channel["address"]: name} if name else {}

            def fill(text, blanks=blanks):
                return blanks.get(text, text)

            exchange = amqp.get("exchange") or channel.get("x-exchange")
            if exchange:
                exchanges[fill(exchange["name"])] = {"type": exchange["type"], "durable": exchange["durable"],
                                                     "auto_delete": exchange["autoDelete"], "arguments": {}}
                bindings.update((source, exchange["name"], key) for source, key in channel.get("x-bound-to", {}).items())
            if "x-queue" in channel:
                queue = fill(amqp["queue"]["name"])
                arguments = {key: fill(value) for key, value in channel["x-queue"]["arguments"].items()}
                queues[queue] = {"durable": amqp["queue"]["durable"], "auto_delete": amqp["queue"]["autoDelete"],
                                 "arguments": arguments}
                for binding in channel["x-queue"]["bindings"]:
                    bindings.update((fill(binding["exchange"]), queue, key) for key in binding["routingKeys"])
    return exchanges, queues, bindings
