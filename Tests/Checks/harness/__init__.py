"""What the checks share: private servers, the services, and running and waiting. The fixtures are in conftest.py."""

from .processes import HANG, ROOT, eventually, output_of, require, run, run_check
from .servers import WEB, Servers, psql, redis
from .services import DEFAULT_SERVICES, SERVICES, Installation, Service

__all__ = [
    "DEFAULT_SERVICES", "HANG", "ROOT", "SERVICES", "WEB", "Installation", "Servers", "Service", "eventually", "output_of", "psql",
    "redis", "require", "run", "run_check",
]
