"""Query and result models of the address search."""

from __future__ import annotations

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator
from pydantic_core import PydanticCustomError

from services.chassis.messages import Message
from services.chassis.norway import Kommunenr, Property

Cadastral = Annotated[int, Field(ge=1, le=99_999)]


class AddressQuery(Message):
    """An address search by free text, by complete cadastral number, or by a point."""

    q: str = Field(default="", max_length=100, examples=["Eksempelveien 14"])
    """An address, which may be abbreviated, or a cadastral number such as `164/123`."""
    kommunenr: Kommunenr | None = None
    gnr: Cadastral | None = None
    bnr: Cadastral | None = None
    lat: float | None = Field(default=None, ge=57, le=81.5)
    lon: float | None = Field(default=None, ge=-10, le=34)
    radius: int = Field(default=100, ge=1, le=1000)
    """Search radius around the point, in metres."""
    local: bool = False
    """Search the utility's municipalities first, and set `served` and `exact` in the answer."""

    @model_validator(mode="after")
    def require_complete(self) -> Self:
        """Require search text, a complete cadastral number or both coordinates."""
        numbers = (self.kommunenr, self.gnr, self.bnr)
        if self.q.strip(" *,") or None not in numbers or None not in (self.lat, self.lon):
            return self
        raise PydanticCustomError(
            "address_query_incomplete", "Give text, a cadastral number or a point"
        )


class AddressHit(Message):
    """An address and its cadastral property. The address register has no section numbers."""

    address: str
    postcode: str
    town: str
    municipality: str
    property: Property
    lat: float | None = None
    lon: float | None = None
    metres: float | None = None
    """Distance from the search point in metres; set only in a search by point."""
    served: bool = True
    """False if the utility does not serve the property; set only in a `local` search."""


class AddressAnswer(Message):
    """Address search results. If `source` is `unavailable`, the user must type the address."""

    source: Literal["kartverket", "unavailable"]
    items: list[AddressHit] = []
    total: int = 0
    """Total number of matches; `items` holds the first ten."""
    exact: bool = False
    """Whether the text names the first item and no other; set only in a `local` search."""


UNAVAILABLE = AddressAnswer(source="unavailable")
