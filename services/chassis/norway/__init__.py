"""Norwegian rules for identifiers, phone numbers, properties and dates, as pure functions."""

from services.chassis.norway.cadastre import Kommunenr, Latitude, Longitude, Property
from services.chassis.norway.calendar import (
    add_months,
    add_weeks,
    add_working_days,
    at_local_time,
    end_of_day,
    is_public_holiday,
    is_working_day,
    next_working_day,
    push_to_working_day,
    start_of_day,
    working_days_between,
)
from services.chassis.norway.clock_time import ClockTime
from services.chassis.norway.fields import (
    LAST_DAY,
    Day,
    Instant,
    Mobile,
    NoNationalId,
    Orgnr,
    Phone,
    PossibleYear,
    ShownPhone,
    ShownPhoneIfAny,
)
from services.chassis.norway.lead_time import LeadTime, order_deadline
from services.chassis.norway.national_id import holds_national_id
from services.chassis.norway.numbers import AmbiguousNumber, parse_number
from services.chassis.norway.orgnr import format_orgnr, parse_orgnr
from services.chassis.norway.phone import (
    mask_phone,
    parse_mobile,
    parse_phone,
    parse_shown_phone,
    searched_phone,
    show_phone,
)
from services.chassis.norway.postal import PostalAddress, postal_lines
from services.chassis.norway.words import plain_words

__all__ = [
    "LAST_DAY",
    "AmbiguousNumber",
    "ClockTime",
    "Day",
    "Instant",
    "Kommunenr",
    "Latitude",
    "LeadTime",
    "Longitude",
    "Mobile",
    "NoNationalId",
    "Orgnr",
    "Phone",
    "PossibleYear",
    "PostalAddress",
    "Property",
    "ShownPhone",
    "ShownPhoneIfAny",
    "add_months",
    "add_weeks",
    "add_working_days",
    "at_local_time",
    "end_of_day",
    "format_orgnr",
    "holds_national_id",
    "is_public_holiday",
    "is_working_day",
    "mask_phone",
    "next_working_day",
    "order_deadline",
    "parse_mobile",
    "parse_number",
    "parse_orgnr",
    "parse_phone",
    "parse_shown_phone",
    "plain_words",
    "postal_lines",
    "push_to_working_day",
    "searched_phone",
    "show_phone",
    "start_of_day",
    "working_days_between",
]
