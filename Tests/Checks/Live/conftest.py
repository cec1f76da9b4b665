import pytest

from .client import Client
from .listener import Listener
from .users import Broker


@pytest.fixture(scope="session")
def listener():
    return Listener()


@pytest.fixture(scope="module")
def listening(listener, running):
    """Connected for one module at a time, because it would reject the events that other tests cause."""
    with listener.connected(running.env["AMQP_URL"]):
        yield listener


@pytest.fixture
def client(listening):
    return Client(listening)


@pytest.fixture(scope="module")
def broker(servers):
    with Broker(servers) as broker:
        broker.import_definitions(broker.local_definitions(), with_passwords=True)
        yield broker
