"""Users receive their own direct replies, and the permission for that gives no access to another client's replies."""

import contextlib
import json
import os
from urllib.parse import quote

import pika
import proton
import pytest
from proton.reactor import AtMostOnce, ReceiverOption
from proton.utils import BlockingConnection, ConnectionClosed

from harness import HANG, output_of

from .users import PASSWORD, PUBLISHERS_SCRIPT, connect

DIRECT = "amq.rabbitmq.reply-to"


class DirectReplies(ReceiverOption):
    def apply(self, receiver):
        receiver.source.expiry_policy = proton.Terminus.EXPIRE_WITH_LINK
        receiver.source.capabilities.put_object(proton.Array(proton.UNDESCRIBED, proton.Data.SYMBOL, "rabbitmq:volatile-queue"))


@contextlib.contextmanager
def amqp_1_0(broker, user):
    connection = BlockingConnection(f"127.0.0.1:{broker.servers.env['AMQP_PORT']}", timeout=HANG, user=broker.login(user),
                                    password=PASSWORD, allowed_mechs="PLAIN", virtual_host=f"vhost:{broker.vhost}")
    try:
        yield connection
    finally:
        with contextlib.suppress(ConnectionClosed):
            connection.close()


@pytest.fixture(scope="module")
def service(broker):
    """A channel that stands in for the service behind `query.flights`. Also creates two publishers."""
    made = output_of(PUBLISHERS_SCRIPT, broker.login("shop"), broker.login("other"), env=os.environ | {"VHOST": broker.vhost})
    broker.import_definitions(json.loads(made), with_passwords=True)
    with connect(broker.url) as connection:
        channel = connection.channel()
        channel.queue_bind(channel.queue_declare("questions", exclusive=True).method.queue, "bookings", "query.flights")
        yield channel


def reply_address(service):
    """Waits for a query, and returns its `reply_to`."""
    return next(service.consume("questions", auto_ack=True, inactivity_timeout=HANG))[1].reply_to


@pytest.fixture
def newer_broker(servers):
    version = servers.api("GET", "overview")["rabbitmq_version"]
    if [int(part) for part in version.split(".")[:2]] < [4, 2]:
        pytest.skip(f"unsupported: direct reply-to over AMQP 1.0: RabbitMQ {version} is older than 4.2")


@contextlib.contextmanager
def asking_over_0_9_1(broker, user):
    """Sends a query, and yields a function that waits for the body of a reply."""
    with broker.connect(user) as connection:
        channel, bodies = connection.channel(), []
        channel.basic_consume(DIRECT, lambda *delivery: (bodies.append(delivery[3]), channel.stop_consuming()), auto_ack=True)
        channel.basic_publish("bookings", "query.flights", b"{}", pika.BasicProperties(reply_to=DIRECT))

        def receive():
            connection.call_later(HANG, channel.stop_consuming)
            channel.start_consuming()
            return bodies[0]

        yield receive


@contextlib.contextmanager
def asking_over_1_0(broker, user):
    with amqp_1_0(broker, user) as connection:
        replies = connection.create_receiver(None, dynamic=True, credit=10, options=[DirectReplies(), AtMostOnce()])
        query = proton.Message(body=b"{}", inferred=True, reply_to=replies.remote_source.address)
        connection.create_sender("/exchanges/bookings/query.flights").send(query)
        yield lambda: bytes(replies.receive().body)


@pytest.fixture(params=[asking_over_0_9_1, asking_over_1_0], ids=["0-9-1", "1.0"])
def asking(request):
    if request.param is asking_over_1_0:
        request.getfixturevalue("newer_broker")
    return request.param


@pytest.mark.parametrize("user", ["shop", "upstream", "operator"])
def test_user_receives_its_reply(broker, service, asking, user):
    with asking(broker, user) as receive:
        service.basic_publish("", reply_address(service), b"reply")
        assert receive() == b"reply"


def test_another_publisher_cannot_take_the_reply_over_0_9_1(broker, service, asking):
    with asking(broker, "shop") as receive:
        address = reply_address(service)
        for attempt in (
            lambda channel: channel.basic_consume(address, lambda *_: None, auto_ack=True),
            lambda channel: channel.basic_consume(address, lambda *_: None),
            lambda channel: channel.basic_get(address, auto_ack=True),
            lambda channel: channel.queue_bind(address, "booking_outcomes", f"{broker.login('other')}.confirmed"),
            lambda channel: channel.queue_delete(address),
            lambda channel: channel.exchange_declare(address),
        ):
            # The broker closes the whole connection after some of these.
            with pytest.raises((pika.exceptions.ChannelClosedByBroker, pika.exceptions.ConnectionClosedByBroker)):
                with broker.connect("other") as connection:
                    attempt(connection.channel())
        service.basic_publish("", address, b"reply")
        assert receive() == b"reply"


def test_declaring_or_purging_the_address_does_not_affect_the_reply(broker, service, asking):
    with asking(broker, "shop") as receive:
        address = reply_address(service)
        service.basic_publish("", address, b"reply")
        with broker.connect("other") as connection:
            assert connection.channel().queue_declare(address).method.message_count == 0
            # Before RabbitMQ 4.2, there is no such queue to purge.
            with contextlib.suppress(pika.exceptions.ChannelClosedByBroker):
                assert connection.channel().queue_purge(address).method.message_count == 0
        assert receive() == b"reply"


def test_another_publisher_cannot_take_the_reply_over_1_0(newer_broker, broker, service, asking):
    with asking(broker, "shop") as receive:
        address = reply_address(service)
        with amqp_1_0(broker, "other") as connection, pytest.raises(proton.ProtonException, match="only creator"):
            connection.create_receiver(f"/queues/{quote(address, safe='')}", options=AtMostOnce())
        service.basic_publish("", address, b"reply")
        assert receive() == b"reply"
