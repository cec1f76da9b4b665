"""A former stream of dead letters that cannot be deleted keeps no other stream."""

import json
import re

from Checkout.shop import Shop
from harness import Installation, eventually, output_of, run


def test_other_streams_are_deleted_and_health_names_the_remaining_one(servers, binaries):
    with Installation.isolated(servers, binaries) as installation:
        def streams():
            queues = servers.api("GET", "queues", installation.name)
            return {queue["name"] for queue in queues if queue["type"] == "stream"} - {"booking-intake.database", "dead-letter.store"}

        def may_configure(pattern):
            servers.api("PUT", "permissions", installation.name, "guest", configure=pattern, write=".*", read=".*")

        def health():
            return run("bookings", "health", "--json", env=installation.env).stdout

        def compact():
            before = streams()
            shop.send("booking.request", {}, wants_reply=False)
            letter = json.loads(eventually(lambda: run("dead-letter", "list", "--json", env=installation.env).stdout, "a dead letter"))
            output_of("dead-letter", "discard", letter["id"], "--purge", "--why", "test", "--as", "ana", "--yes", env=installation.env)
            return eventually(lambda: streams() - before, "a new stream")

        installation.start_all()
        shop = Shop(installation.env["AMQP_URL"])
        (stuck,) = eventually(streams, "the first stream")
        may_configure(f"^(?!{re.escape(stuck)}$)")
        second = compact()
        compact()
        eventually(lambda: not second & streams(), "the second stream is deleted")
        eventually(lambda: re.search(f"{stuck}.*delete_queue", health()), "health names the stream and its repair")
        may_configure(".*")
        eventually(lambda: stuck not in streams() and stuck not in health(), "the warning ends")
