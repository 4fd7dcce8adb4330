# What a new draft starts with, by role; fields that a form lacks are skipped. This file is not part of a case type's
# version, because it does not affect what a case must contain.

# Copied from the case that the new draft follows up: location, client, references and firms.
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
  - owner_contact
  - building_case
  - own_reference
  - firms

# An application that continues from a statement also gets its technical answers, except these.
not_continued: [stage]

# Copied from the applicant firm, if it is itself a plumbing firm.
firm:
  plumber_name: name
  plumber_orgnr: orgnr

# The repeating group that starts with a row for the applicant firm, in the columns `orgnr` and `name`.
firm_rows: firms

# The person responsible for the work. Each answer comes from the user's latest case that has it for the same person, or
# else from the user's account and the firm's registered certificates.
person:
  name: responsible_name
  mobile: responsible_mobile
  qualification: qualification
  certificate_type: adk1
  certificate_number: adk1_number
  certificate_date: adk1_date

# Professions that plan the work and do not carry it out. Their users are not suggested as responsible for it.
planners: [konsulent]

# The registered certificates that prove each answer to the qualification question; the first that is proved applies.
proofs:
  - {answer: adk_plumber, certificates: [adk1, svennebrev_rorlegger]}
  - {answer: adk_plumber, certificates: [adk1, mesterbrev_rorlegger]}
  - {answer: adk_machine, certificates: [adk1, fagbrev_anleggsmaskinforer]}
  - {answer: adk_roads, certificates: [adk1, fagbrev_vei_og_anlegg]}

# A required choice with one option is answered for the user, except these promises, which only the user can make.
promises: [keeps_to_itself]

# Answers to required questions, which apply unless the user asks for something else. No fact about the work belongs here.
defaults: {is_urgent: "no"}

# Left out of a copy, by the reason that the user is given.
not_copied:
  customer:
    - place_description
    - owner_kind
    - owner_name
    - owner_orgnr
    - owner_contact
    - owner_address
    - owner_email
    - owner_mobile
    - subscriber_is_owner
    - subscriber_name
    - business_name
    - business_orgnr
    - business_contact
    - business_email
  meter:
    - meter_number
    - old_meter_number
    - old_meter_reading
    - new_meter_number
    - new_meter_reading
    - handed_out_on
  this_job:
    - own_reference
    - order_number
    - building_case
    - archive_case
    - framework_plan_case
    - earlier_case
    - followed_case
    - is_done
    - done_on
    - emptied_on
    - plugs
    - neighbours_notified_on
    - decision_received_on
