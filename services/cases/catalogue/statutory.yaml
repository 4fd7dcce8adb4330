# The case types that a rule of law applies to. This file is not part of a case type's version.

# An undecided application counts as granted after six weeks, by this section of forurensningsforskriften.
# `unless_only` exempts a case in which a question is answered with nothing but the listed choices.
deemed_grants:
  UTSL: {section: 12-5, unless_only: {wants_exemption: ["yes"]}}
  PASL-OLJE:
    section: 15-5
    unless_only:
      business_kind: [parking, scrapyard]  # not listed in section 15-1
      requirements: [departs]
# An unused permit lapses counted from the complete application (section 15-5), and not from the decision.
lapse_from_application: [PASL-OLJE]
# A repair order (forvaltningsloven section 16), and the plumber's notice that answers it.
repair_order: UTBEDRING
repair_notice: PALEGG
