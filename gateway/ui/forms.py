"""Forms as browsers post them: read, checked, sent on, and shown again when they are refused."""

from __future__ import annotations

import hashlib
import inspect
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from functools import wraps
from typing import Any, TypeVar

from fastapi import Request, Response
from pydantic import BaseModel, ValidationError
from starlette.datastructures import FormData, UploadFile

from gateway.platform.problem import Problem, problem_of
from gateway.platform.refusals import PageNotFound
from gateway.platform.rpc import CallFailed
from gateway.platform.session import Caller
from gateway.platform.session.csrf import FIELD
from services.chassis.clock import OSLO
from services.chassis.ids import new_id
from services.chassis.messages import Command, Edit, FieldError, InvalidRequest, Refusal
from services.chassis.messages import Request as ServiceRequest
from services.chassis.norway import AmbiguousNumber, parse_number
from services.chassis.objects import StoreFailed

KEY = "key"
LANGUAGES = ("nb", "nn", "en")
PASSWORDS = ("password", "current")
SECRETS = (*PASSWORDS, "code", "csrf", KEY)
"""Fields that are never written into a page again."""
FAILURES = (CallFailed, Refusal, StoreFailed)
"""What a page catches to show a form again with what was typed."""
_REFUSED = "refused_form"
_PER_TRY = (FIELD, "waited")
"""Fields that differ between two tries at sending the same form."""
_CARRIED_OUT = "carried_out"

Model = TypeVar("Model", bound=BaseModel)
Reply = TypeVar("Reply", bound=BaseModel)
Handler = Callable[..., Awaitable[Response]]


@dataclass(frozen=True)
class PostedForm:
    """A posted form: texts trimmed, files beside them."""

    data: FormData

    def text(self, name: str, default: str = "") -> str:
        """The field's text; the default when it is missing or a file."""
        value = self.data.get(name)
        return value.strip() if isinstance(value, str) else default

    def texts(self, *names: str, prefix: str = "") -> dict[str, str]:
        """The text of each field; the prefix is part of its name in the form only."""
        return {name: self.text(f"{prefix}{name}") for name in names}

    def translations(self, name: str) -> dict[str, str]:
        """A text in several languages: those that were written."""
        return {code: text for code in LANGUAGES if (text := self.text(f"{name}.{code}"))}

    def instant(self, name: str) -> datetime | str | None:
        """A browser's local date and time is Oslo's; what is none is refused by the contract."""
        text = self.text(name)
        try:
            return datetime.fromisoformat(text).replace(tzinfo=OSLO) if text else None
        except ValueError:
            return text

    def number(self, name: str) -> str | None:
        """Return a typed number with a decimal point, or other text for the contract to refuse.

        None for an empty field. Raises InvalidRequest for an ambiguous number such as `1.200`.
        """
        try:
            return str(parse_number(self.text(name)))
        except AmbiguousNumber:
            raise InvalidRequest(errors=[FieldError(field=name, code="number_ambiguous")]) from None
        except ValueError:
            return self.text(name) or None

    def all(self, name: str) -> list[str]:
        """Every ticked value of the field."""
        return [value for value in self.data.getlist(name) if isinstance(value, str) and value]

    def files(self, name: str) -> list[UploadFile]:
        """The files chosen, without the empty one a browser sends for none."""
        chosen = [value for value in self.data.getlist(name) if isinstance(value, UploadFile)]
        return [file for file in chosen if file.filename]

    async def content(self, name: str) -> bytes:
        """What the first file of the field holds; nothing without one."""
        return b"".join([await file.read() for file in self.files(name)[:1]])

    def names(self) -> list[str]:
        """Every field that came."""
        return list(dict.fromkeys(self.data.keys()))

    def typed(self) -> dict[str, Any]:
        """What to show again, emptied fields too; never a password or a code."""
        return {
            name: values if len(values := self.all(name)) > 1 else "".join(values)
            for name in self.names()
            if name not in SECRETS
        }


@dataclass(frozen=True)
class RefusedForm:
    """A form that is shown again: why, what was typed, and which of the page's forms it was."""

    problem: Problem
    typed: dict[str, Any]
    name: str
    """The last part of the address it was sent to."""


async def read_form(request: Request) -> PostedForm:
    """The form of this request; without any fields when none was posted."""
    return PostedForm(await request.form())


async def submit(
    request: Request, caller: Caller, operation: type[ServiceRequest[Reply]], /, **values: Any
) -> Reply:
    """Ask a service for what a page's form says; a second click changes nothing more.

    A form that changes what stands there says what it was filled in from (`form.seen`). Refuses
    InvalidRequest, or as the service does.
    """
    form = await read_form(request)
    if issubclass(operation, Edit):
        values = {"seen": form.data.get("seen"), **values}
    request.scope[_CARRIED_OUT] = False
    reply = await with_idempotency_key(caller, form).call(validate(operation, values))
    request.scope[_CARRIED_OUT] = issubclass(operation, Command)
    return reply


def is_carried_out(request: Request) -> bool:
    """The last change this form asked a service for was made."""
    return bool(request.scope.get(_CARRIED_OUT))


def on_refusal(show: Handler, **fields: str) -> Callable[[Handler], Handler]:
    """Show a page again when what was sent from it is refused.

    `show` gets those arguments of the handler that it takes; `page` adds the problem and what was
    typed. `fields` are those the page's form calls otherwise than the service does, with all that
    is in them: a list is one field of a form.
    """
    wanted = inspect.signature(show).parameters

    def decorate(handler: Handler) -> Handler:
        @wraps(handler)
        async def handle(**given: Any) -> Response:
            try:
                return await handler(**given)
            except PageNotFound:
                raise
            except FAILURES as failure:
                await _remember(given["request"], problem_for(given["caller"], failure), fields)
            known = {**given["request"].path_params, **given}
            return await show(**{name: known[name] for name in wanted if name in known})

        return handle

    return decorate


def refused_form(request: Request) -> RefusedForm | None:
    """The form of this request, when it was refused and its page is shown again."""
    refused: RefusedForm | None = request.scope.get(_REFUSED)
    return refused


async def _remember(request: Request, problem: Problem, fields: Mapping[str, str]) -> None:
    errors = [replace(each, field=_in_form(each.field, fields)) for each in problem.errors]
    typed = (await read_form(request)).typed()
    name = request.url.path.rpartition("/")[2]
    request.scope[_REFUSED] = RefusedForm(replace(problem, errors=errors), typed, name)


def _in_form(field: str, fields: Mapping[str, str]) -> str:
    """What the page's form calls it."""
    named = (shown for name, shown in fields.items() if f"{field}.".startswith(f"{name}."))
    return next(named, field)


def with_idempotency_key(caller: Caller, form: PostedForm) -> Caller:
    """The caller with a key made of the form's own and what is in it.

    A second click is the same request and changes nothing more, also after a new login; one who
    goes back and corrects the form sends another.
    """
    key = form.text(KEY)
    if not key:
        return replace(caller, key=new_id())
    items = form.data.multi_items()
    said = "\0".join(f"{name}={_described(value)}" for name, value in items if name not in _PER_TRY)
    return replace(caller, key=hashlib.sha256(f"{caller.utility}\0{said}".encode()).hexdigest())


def _described(value: UploadFile | str) -> str:
    return value if isinstance(value, str) else f"{value.filename}:{value.size}"


def validate(model: type[Model], values: Mapping[str, Any]) -> Model:
    """The contract's own check of a form. Refuses InvalidRequest, naming fields, never values."""
    try:
        return model.model_validate(values)
    except ValidationError as problem:
        raise InvalidRequest(
            errors=[
                FieldError(
                    field=".".join(str(part) for part in error["loc"]),
                    code="missing" if _is_empty(values, error["loc"]) else error["type"],
                    facts={
                        name: fact
                        for name, fact in error.get("ctx", {}).items()
                        if name in ("min_length", "max_length")
                    },
                )
                for error in problem.errors(include_input=False, include_url=False)
            ]
        ) from None


def _is_empty(values: Any, loc: tuple[int | str, ...]) -> bool:
    """Nothing was written there: to fill it in is better advice than how it is written."""
    for part in loc:
        try:
            values = values[part]
        except (KeyError, IndexError, TypeError):
            return False
    return values is None or values in ("", [])


def problem_for(caller: Caller, failure: Exception) -> Problem:
    """What to say of a failure, in the reader's language.

    One who must step up is not told so beside the form, but brought through it: raised again.
    """
    if isinstance(failure, CallFailed) and getattr(failure, "code", "") == "StepUpNeeded":
        raise failure
    return problem_of(failure, caller.language, caller.trace)
