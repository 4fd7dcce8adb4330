"""Property identifiers of the Norwegian land register (matrikkelen)."""

from __future__ import annotations

from typing import Annotated

from pydantic import BaseModel, ConfigDict, Field

Kommunenr = Annotated[str, Field(pattern=r"^[0-9]{4}$")]
"""Municipality number, four digits: 4601 is Bergen."""

Latitude = Annotated[float, Field(ge=57, le=81.5)]
Longitude = Annotated[float, Field(ge=-10, le=34)]
"""Longitude in degrees, limited to Norway including Svalbard."""

MAX_ADDRESS = 200
_HIGHEST = 99_999
"""Largest number in a property identifier; the register uses at most five digits."""


class Property(BaseModel):
    """A property in the land register; `fnr` (lease) and `snr` (section) are 0 if absent.

    Unknown fields are ignored, because it is also used in events. Numbering follows Noark/Fiks:
    kommunenummer, gardsnummer, bruksnummer, festenummer, seksjonsnummer.
    """

    model_config = ConfigDict(
        frozen=True, extra="ignore", hide_input_in_errors=True, str_strip_whitespace=True
    )

    kommunenr: Kommunenr
    gnr: int = Field(ge=1, le=_HIGHEST)
    bnr: int = Field(ge=1, le=_HIGHEST)
    fnr: int = Field(default=0, ge=0, le=_HIGHEST)
    snr: int = Field(default=0, ge=0, le=_HIGHEST)
    address: str = Field(default="", max_length=MAX_ADDRESS)
    lat: Latitude | None = Field(default=None, exclude_if=lambda value: value is None)
    lon: Longitude | None = Field(default=None, exclude_if=lambda value: value is None)
    """Position in degrees, from a map or an address lookup; omitted from JSON if unknown."""

    @property
    def key(self) -> str:
        """The property's full identifier, independent of its address: `4601-164/123/0/0`."""
        return f"{self.kommunenr}-{self.gnr}/{self.bnr}/{self.fnr}/{self.snr}"

    @property
    def plot(self) -> str:
        """The plot's identifier, without lease and section numbers: `4601-164/123`."""
        return f"{self.kommunenr}-{self.gnr}/{self.bnr}"

    @property
    def line(self) -> str:
        """The address and numbers as one line of text: `Storgata 1, gnr. 164 bnr. 123`."""
        return f"{self.address}, {self}" if self.address else str(self)

    def __str__(self) -> str:
        """Return `gnr. 164 bnr. 123`, followed by `(fnr. 2 snr. 1)` if those are not 0."""
        parts = [f"{name}. {number}" for name, number in self._finer() if number]
        finer = f" ({' '.join(parts)})" if parts else ""
        return f"gnr. {self.gnr} bnr. {self.bnr}{finer}"

    def _finer(self) -> tuple[tuple[str, int], ...]:
        return ("fnr", self.fnr), ("snr", self.snr)
