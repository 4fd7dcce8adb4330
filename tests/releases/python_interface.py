"""Snapshot the Python interface: contract modules, message names, problem codes and settings."""

from __future__ import annotations

import ast
import importlib
import inspect
from collections.abc import Iterator
from pathlib import Path
from types import ModuleType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel
from pydantic_settings import BaseSettings

from services.chassis.messages import Event, Refusal, Request
from tests.releases.snapshot import Member, Members, Snapshot, literal, named

PUBLIC_MODULES = ("services/*/contract/**/*.py", "services/chassis/messages/*.py")


def python_interface(root: Path) -> Snapshot:
    """The interface of the source tree at `root`, which must be first on the import path."""
    snapshot: Snapshot = {}
    for module in _modules(root, *PUBLIC_MODULES):
        names = _public_names(module)
        snapshot[f"module {module.__name__}"] = named(names)
        for name in names:
            snapshot |= _definition(f"{module.__name__}.{name}", getattr(module, name))
    for module in _modules(root, "gateway/**/*.py", containing="Refusal"):
        for value in vars(module).values():
            if inspect.isclass(value) and issubclass(value, Refusal):
                snapshot[f"problem {value.__name__}"] = named([value.kind])
    for module in _modules(root, "services/**/settings.py", "gateway/**/settings.py"):
        for value in vars(module).values():
            if inspect.isclass(value) and issubclass(value, BaseSettings):
                snapshot |= _settings(value)
    return snapshot


def _modules(root: Path, *patterns: str, containing: str = "") -> Iterator[ModuleType]:
    for file in sorted(file for pattern in patterns for file in root.glob(pattern)):
        if containing in file.read_text("utf-8"):
            parts = file.relative_to(root).with_suffix("").parts
            yield importlib.import_module(".".join(parts).removesuffix(".__init__"))


def _public_names(module: ModuleType) -> list[str]:
    """The names that the module defines, or re-exports with `__all__` or `import X as X`."""
    names = set(getattr(module, "__all__", ()))
    for node in ast.parse(Path(str(module.__file__)).read_text("utf-8")).body:
        if isinstance(node, ast.ClassDef | ast.FunctionDef):
            names.add(node.name)
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names.update(target.id for target in targets if isinstance(target, ast.Name))
        elif isinstance(node, ast.ImportFrom):
            names.update(each.name for each in node.names if each.asname == each.name)
    return sorted(name for name in names if not name.startswith("_"))


def _definition(path: str, value: Any) -> Snapshot:
    if inspect.isfunction(value):
        return {f"function {path}": _parameters(value)}
    if not inspect.isclass(value):
        return {}
    if issubclass(value, Refusal):
        return {f"problem {value.__name__}": named([value.kind])}
    if not issubclass(value, BaseModel):
        return {}
    found = {f"class {path}": _fields(value)}
    if value.__module__.startswith("services.chassis."):
        return found  # base classes, which are never sent under their own names
    if issubclass(value, Request):
        found[f"request {value.served_by()}.{value.operation()}"] = {}
    if issubclass(value, Event):
        found[f"event {value.__module__.split('.')[1]}.{value.type_name()}"] = {}
    return found


def _parameters(function: Any) -> Members:
    return {
        name: Member(required=each.default is each.empty and not str(each).startswith("*"))
        for name, each in inspect.signature(function).parameters.items()
    }


def _fields(model: type[BaseModel]) -> Members:
    if not model.__pydantic_fields_complete__:
        model.model_rebuild()
    fields = {
        # A field with aliases is not required under its own name.
        name: Member(
            _literals(field.annotation), field.is_required() and not field.validation_alias
        )
        for name, field in model.model_fields.items()
    }
    return fields | named(model.model_computed_fields)


def _literals(annotation: Any) -> frozenset[str]:
    """The values of an enumeration, also inside a list or a union; empty for other types."""
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin is Literal:
        return frozenset(map(literal, arguments))
    if origin is Annotated:
        return _literals(arguments[0])
    if origin in (Union, UnionType, list, tuple, set, frozenset):
        return frozenset().union(*map(_literals, arguments))
    return frozenset()


def _settings(model: type[BaseSettings]) -> Snapshot:
    """Snapshot each environment variable of the settings, including the keys of JSON values."""
    prefix = model.model_config.get("env_prefix", "")
    found: Snapshot = {}
    for name, field in model.model_fields.items():
        alias = field.validation_alias
        nested = field.annotation
        members = {"value": Member(_literals(nested), field.is_required())}
        if inspect.isclass(nested) and issubclass(nested, BaseModel):
            members |= _fields(nested)
        for variable in getattr(alias, "choices", [alias or prefix + name]):
            found[f"setting {str(variable).upper()}"] = members
    return found
