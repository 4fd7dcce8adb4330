"""RPC and events over RabbitMQ; the only package that uses nameko and eventlet.

Its exports are imported lazily: `transport.run` must monkey-patch the standard library before
nameko is imported, and importing that module imports this package first.
"""

import warnings
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from services.chassis.transport.entrypoints import expose, expose_features, listen, pump, sweep
    from services.chassis.transport.unit_of_work import UnitOfWork

warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")  # decision 0001
warnings.filterwarnings("ignore", message="BlockingConnection is deprecated")  # pika 1 has it
# eventlet imports all of dnspython, whose unused DNSSEC code warns with a recent cryptography.
warnings.filterwarnings("ignore", module=r"dns\.dnssecalgs")

__all__ = ["UnitOfWork", "expose", "expose_features", "listen", "pump", "sweep"]


def __getattr__(name: str) -> Any:
    if name == "UnitOfWork":
        from services.chassis.transport.unit_of_work import UnitOfWork

        return UnitOfWork
    if name in __all__:
        from services.chassis.transport import entrypoints

        return getattr(entrypoints, name)
    raise AttributeError(name)
