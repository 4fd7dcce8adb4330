"""Converts pydantic validation errors to the API's stable error codes, without echoing the
input.
"""

from __future__ import annotations

from pydantic import ValidationError

from services.chassis.messages import FieldError

CODES = {
    "extra_forbidden": "unknown_field",
    "greater_than_equal": "too_low",
    "less_than_equal": "too_high",
    "literal_error": "not_a_choice",
    "string_too_long": "too_long",
    "too_long": "too_many",
    "string_pattern_mismatch": "pattern",
    "missing": "required",
    "string_type": "wrong_type",
    "list_type": "wrong_type",
    "model_type": "wrong_type",
    "model_attributes_type": "wrong_type",
    "date_type": "date_invalid",
    "finite_number": "number_invalid",
    "float_type": "number_invalid",
    "int_parsing": "whole_number",
    "int_from_float": "whole_number",
    "int_type": "whole_number",
}
"""API error codes for pydantic error types; custom codes such as `orgnr_invalid` pass through."""
LIMITS = {"ge": "minimum", "le": "maximum", "max_length": "maximum"}


def field_errors(problem: ValidationError) -> list[FieldError]:
    """Return one error per invalid value, with its path (`properties.0.gnr`), code and violated
    limit.
    """
    return [
        FieldError(
            field=".".join(str(part) for part in error["loc"] if not _is_validator_name(part)),
            code=CODES.get(error["type"], error["type"]),
            facts={
                LIMITS[name]: value
                for name, value in error.get("ctx", {}).items()
                if name in LIMITS
            },
        )
        for error in problem.errors(include_input=False, include_url=False)
    ]


def _is_validator_name(part: int | str) -> bool:
    """Return whether part of an error's path is a validator name inserted by pydantic."""
    return isinstance(part, str) and ("[" in part or "(" in part)
