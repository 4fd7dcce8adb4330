"""Requests for submitting and reviewing a firm's qualifications."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from services.chassis.messages import Command, Nothing, OneLine, Query, firm, staff
from services.chassis.norway import Day, NoNationalId
from services.identity.contract.roles import REGISTER_READERS
from services.identity.contract.types.enums import Reason
from services.identity.contract.types.qualifications import (
    Applicant,
    Qualifications,
    QualificationView,
)
from services.identity.contract.types.trades import TradeCode


class ListQualifications(Query[Qualifications]):
    """List the qualifications of the caller's firm.

    A registrar gets those of `firm_id`, or all pending ones.
    """

    access = firm(scope="firm:read") | staff(*REGISTER_READERS)

    firm_id: str = Field(default="", max_length=100)


class GetApplicant(Query[Applicant]):
    """Return the caller's mobile number and their firm's certificates, to prefill a form."""

    access = firm(scope="cases:write")


class StateQualification(Command[QualificationView]):
    """Submit a qualification, which takes effect once verified."""

    access = firm("firm_admin")

    type: TradeCode
    number: Annotated[str, Field(min_length=1, max_length=60), NoNationalId, OneLine]
    holder: Annotated[str, Field(max_length=120), NoNationalId, OneLine] = ""
    issued_on: Day
    expires_on: Day | None = None
    document_id: str | None = Field(default=None, max_length=100)
    """Id of the supporting document, uploaded to the firm's folder."""


class DropQualification(Command[Nothing]):
    """Withdraw a qualification. Raises QualificationNotFound."""

    access = firm("firm_admin")

    qualification_id: str


class VerifyQualification(Command[QualificationView]):
    """Mark a qualification as verified. Raises QualificationNotOpen."""

    access = staff("firm_registrar")

    qualification_id: str


class RefuseQualification(Command[QualificationView]):
    """Refuse a qualification with a reason. Raises QualificationNotOpen."""

    access = staff("firm_registrar")

    qualification_id: str
    reason: Reason
