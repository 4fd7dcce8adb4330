"""Invalid service declarations fail at startup."""

from __future__ import annotations

from types import ModuleType

import pytest

from services.cases.contract.operations.housekeeping import ReplayParked
from services.chassis.db.work import Work, autocommit
from services.chassis.messages import Nothing, Query
from services.chassis.transport.entrypoints import expose_features
from services.chassis.transport.specs import OperationSpec, service_class
from services.documents.contract.operations import ListDocuments


def test_operation_must_be_named_after_its_request() -> None:
    def list_letters(_request: ListDocuments, _work: Work) -> Nothing:
        return Nothing()

    with pytest.raises(TypeError, match="list_letters answers ListDocuments"):
        OperationSpec(list_letters, ListDocuments)


def test_command_cannot_run_without_a_transaction() -> None:
    def replay_parked(_request: ReplayParked, _work: Work) -> Nothing:
        return Nothing()

    with pytest.raises(TypeError, match="needs a transaction"):
        OperationSpec(autocommit(replay_parked), ReplayParked)


def test_request_must_declare_its_access():
    class Undeclared(Query[Nothing]): ...

    def undeclared(_request, _work): ...

    with pytest.raises(TypeError, match="Undeclared does not declare its access"):
        OperationSpec(undeclared, Undeclared)


@pytest.mark.parametrize("names", [(), ("One", "Another")])
def test_a_module_holds_exactly_one_service(names: tuple[str, ...]) -> None:
    module = ModuleType("service")
    for name in names:
        setattr(module, name, type(name, (), {"name": name, "__module__": "service"}))

    with pytest.raises(TypeError, match=f"holds {len(names)} service classes"):
        service_class(module)


def test_imported_and_nameless_classes_are_not_services() -> None:
    module, own = ModuleType("service"), type("Own", (), {"name": "own", "__module__": "service"})
    nameless = type("Nameless", (), {"__module__": "service"})
    vars(module).update(Own=own, Nameless=nameless, Imported=type("Imported", (), {"name": "x"}))

    assert service_class(module) is own


def test_an_operation_cannot_be_exposed_twice() -> None:
    service = type("Service", (), {"__module__": "services.documents.service"})

    with pytest.raises(TypeError, match="is exposed twice"):
        expose_features("as_built", "as_built")(service)
