"""The comparison of places, for meters, repair orders and proofs of knowing a job."""

from __future__ import annotations

from typing import NamedTuple

from services.chassis.norway.cadastre import Property
from services.chassis.norway.places import CadastralNumber, StreetAddress, parse, parse_street


class Place(NamedTuple):
    """A cadastral number and an address. What is unknown is empty or 0."""

    kommunenr: str
    plot: str
    """`gnr/bnr`."""
    fnr: int
    snr: int
    address: str

    @classmethod
    def of(cls, place: Property) -> Place:
        return cls(place.kommunenr, f"{place.gnr}/{place.bnr}", place.fnr, place.snr, place.address)

    @property
    def street(self) -> StreetAddress:
        return parse_street(self.address)

    def may_be(self, other: Place) -> bool:
        """Return whether both can be one place.

        Nothing that both know may differ. Kartverket's key, the plot, then identifies the place
        together with the house number. The street's name counts only if one of them has no plot.
        """
        if self == other:
            return True
        if any(own and its and own != its for own, its in zip(self[:4], other[:4], strict=True)):
            return False
        own, its = self.street, other.street
        if own.is_other_flat(its):
            return False
        if not (self.plot and other.plot):
            return own.shares_house(its)
        return bool(own.houses & its.houses) if own.houses and its.houses else self.fnr == other.fnr

    def is_named(self, typed: str) -> bool:
        """Return whether a text is this place's cadastral number or address, and no wider guess."""
        named, own = parse(typed), self.street
        if isinstance(named, CadastralNumber):
            return f"{named.gnr}/{named.bnr}" == self.plot
        if not (named and own.street) or named.street_key != own.street_key:
            return False
        is_house = named.houses <= own.houses if named.houses else named.number == own.number
        return is_house and not named.is_other_flat(own)

    def completed_by(self, other: Place) -> Place:
        """Take what this place does not say, also a flat, from another that may be the same."""
        place = Place._make(own or its for own, its in zip(self, other, strict=True))
        lacks_flat = place.address != other.address and other.street.flat and not self.street.flat
        return place._replace(address=other.address) if lacks_flat else place
