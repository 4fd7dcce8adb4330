"""Generates an API route for each case action, and a preview route for each action's letter.

The actions are the contract's `Move` requests. For example, `SubmitCase`, whose action is `submit`,
becomes `POST /cases/{case_id}/actions/submit`.
"""

from typing import Annotated

from fastapi import Response

from gateway.platform.api.bodies import from_body
from gateway.platform.api.labels import LabelledCase, with_labels
from gateway.platform.api.router import WRITES, resource, summary_of
from gateway.platform.letter_previews import PREVIEWS, preview_letter
from gateway.platform.session import Caller
from gateway.platform.session.access import access_to
from services.cases.contract.types.case import CaseView
from services.cases.contract.types.moves import Move
from services.chassis.messages import Request
from services.chassis.messages.contracts import declared_in

OPERATIONS = "services.cases.contract.operations"
RETRY_CODES = ("DocumentNotReady",)
"""Errors to retry: the cases service may not yet know of a file that was just uploaded."""

router = resource("actions", *WRITES)


def _add(move: type[Move]) -> None:
    async def perform(
        caller: Annotated[Caller, access_to(move)],
        request: Annotated[Request[CaseView], from_body(move, "case_id")],
    ) -> LabelledCase:
        return with_labels(await caller.call_with_retry(request, *RETRY_CODES), caller.language)

    router.add_api_route(
        f"/cases/{{case_id}}/actions/{move.action}",
        perform,
        methods=["POST"],
        name=move.operation(),
        summary=summary_of(move),
    )


def _add_preview(move: type[Move]) -> None:
    async def perform(
        caller: Annotated[Caller, access_to(move)],
        request: Annotated[Move, from_body(move, "case_id")],
    ) -> Response:
        return await preview_letter(caller, request)

    router.add_api_route(
        f"/cases/{{case_id}}/previews/{move.action}",
        perform,
        methods=["POST"],
        name=f"preview_{move.operation()}",
        summary="Preview this action's letter as a PDF without sending it",
        response_class=Response,
        responses={
            200: {
                "content": {"application/pdf": {}},
                "description": "The letter as the firm would receive it",
            }
        },
    )


for _move in PREVIEWS:
    _add_preview(_move)
for _move in declared_in(OPERATIONS, Move):
    _add(_move)
