# The case types that a rule of law applies to. This file is not part of a case type's version.

# An undecided application counts as granted after six weeks, by this section of forurensningsforskriften.
deemed_grants: {UTSL: 12-5, PASL-OLJE: 15-5}

# The plumber's notice that answers a repair order. The order shares its fields and appeal terms.
repair_notice: PALEGG
