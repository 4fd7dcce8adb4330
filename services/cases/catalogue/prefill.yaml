# Fields that are prefilled in a new draft; fields that a form lacks are skipped. This file is not part of a case type's
# version, because it does not affect what a case must contain.

# Copied from the case that the new draft follows up: location and client.
reference:
  - properties
  - place_description
  - owner_kind
  - owner_name
  - owner_orgnr
  - owner_address
  - owner_email
  - owner_mobile
  - subscriber_is_owner
  - subscriber_name

# Copied from the applicant firm, if it is itself a plumbing firm.
firm:
  plumber_name: name
  plumber_orgnr: orgnr

# Copied from the same user's latest case of any type, since these answers rarely change.
last:
  - qualification
  - responsible_name
  - responsible_mobile
  - adk1_number
  - adk1_date
