import pytest

from harness import Servers

from .broker import VHOST, Broker


@pytest.fixture(scope="package")
def rabbitmq(scratch, binaries):
    with Servers.started(scratch, "broker", only="rabbitmq") as servers:
        yield Broker(servers, binaries)


@pytest.fixture
def broker(rabbitmq):
    rabbitmq.install()
    return rabbitmq


@pytest.fixture
def earlier_publishers(broker):
    """Publishers in the states that helm/publishers and operators have left."""
    broker.import_publishers("active", "paused", "locked")
    broker.import_publishers("--pause", "paused")
    broker.api("DELETE", "permissions", VHOST, "locked")
