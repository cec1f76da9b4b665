"""Books the trip of the examples, sends the examples of the trip commands, and reads the ledger."""

from PublishedContract.contract import CONTRACT

from .client import BOOKING, in_days
from .listener import PUBLISHER


def test_examples_and_ledger(client):
    for day in ("01", "02", "07"):
        flight = {"flight_id": f"AV9301-2040-12-{day}", "destination": "San Andrés", "seats": 180, "base_fare": 32_000_000,
                  "tax": 2_560_000, "departs_at": f"2040-12-{day}T14:30:00Z"}
        client.assert_answer("flight.schedule", flight, ok=True)
    ids = [f"order-4713-{number}" for number in (1, 2, 3)]
    requests = [{**BOOKING, "request_id": one, "destination": "San Andrés", "flight_id": "AV9301-2040-12-01"} for one in ids]
    client.ask("booking.group", {"group_id": "order-4713", "requests": requests})
    for body in CONTRACT.examples("trip.change").values():
        client.assert_answer(f"trip.change.{PUBLISHER}", body, ok=True)
    for path, body in CONTRACT.examples("trip.exchange").items():
        answer = client.ask("trip.exchange", body)
        assert [line["status"] for line in answer.get("bookings", [])] == ["confirmed"], path
        assert client.ask("trip.exchange", body) == answer, path
        old = client.assert_answer("query.booking", {"request_id": body["requests"][0]["replaces"]}, reason="exchanged")
        client.assert_event("booking.cancelled", old)
    for body in CONTRACT.examples("trip.cancel").values():
        if ids[0] in body["request_ids"]:
            client.assert_answer("trip.cancel", body, code="not_confirmed", replaced_by=client.name("order-4713-5"))
        else:
            client.assert_answer("trip.cancel", body, ok=True)
    trip = client.ask(f"query.trip.{PUBLISHER}", {"group_id": "order-4713"}).get("bookings", [])
    assert [booking["status"] for booking in trip] == ["cancelled"] * 3 + ["confirmed"] * 2
    client.assert_invalid("trip.change", {"request_ids": [], "email": "@"}, "request_ids", "email")
    client.assert_invalid("trip.cancel", {"request_ids": [ids[0], ids[0]]}, "request_ids")
    client.assert_invalid("trip.exchange", {"requests": requests[:1]}, "requests[0].replaces")
    client.assert_invalid("query.trip", {"group_id": "a", "booking_number": 1}, "booking_number")
    client.assert_invalid("query.sales", {"from": "2026-11-01", "after": "x"}, "to", "after")

    days = {"from": in_days(-1)[:10], "to": in_days(1)[:10]}
    rows, page = [], {"next": ""}
    while "next" in page:
        page = client.ask(f"query.sales.{PUBLISHER}", {**days, "after": page["next"]})
        rows += page.get("sales", [])
    kinds = [row["kind"] for row in rows if row.get("group_id") == client.name("order-4713")]
    assert (kinds.count("sale"), kinds.count("refund")) == (5, 3)
