#!/usr/bin/env python3
"""Books one seat on a flight, and prints the outcome. docs/integrating/first-booking.md describes how to run it.

    python3 first_booking.py FLIGHT DESTINATION

AMQP_URL names the broker. The exit status is 0 if the booking is confirmed.
"""

import json
import os
import sys
import uuid

import pika

if len(sys.argv) != 3:
    sys.exit(__doc__)
order = str(uuid.uuid4())
group = {"group_id": order, "requests": [{
    "request_id": f"{order}.1", "passenger_name": "Ana Gómez", "passenger_age": 34, "email": "ana@example.com",
    "flight_id": sys.argv[1], "destination": sys.argv[2]}]}

parameters = pika.URLParameters(os.environ.get("AMQP_URL") or "amqp://guest:guest@127.0.0.1:5672/")
with pika.BlockingConnection(parameters) as connection:
    channel = connection.channel()
    channel.confirm_delivery()  # basic_publish now raises an exception unless a queue has accepted the message
    reply_queue = channel.queue_declare("", exclusive=True).method.queue
    properties = pika.BasicProperties(
        content_type="application/json",
        delivery_mode=2,  # persistent
        message_id=str(uuid.uuid4()),  # new for each command, but unchanged if the command is sent again
        reply_to=reply_queue,
    )
    key = f"booking.group.{parameters.credentials.username}"  # makes this login the owner of the booking
    channel.basic_publish("bookings", key, json.dumps(group).encode(), properties, mandatory=True)
    _, _, body = next(channel.consume(reply_queue, auto_ack=True, inactivity_timeout=30))

if body is None:
    sys.exit("no reply within 30 s")
reply = json.loads(body)
booking = reply.get("bookings", [{}])[0]
if booking.get("status") != "confirmed":
    sys.exit(f"not booked: {body.decode()}")
print(f"confirmed: booking {booking['booking_number']}")
