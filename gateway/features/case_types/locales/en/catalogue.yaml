rows:
  row: Row
  add: Add a row
  remove: Remove the row
field:
  case_unknown: We cannot find the case among yours. Check the case number.
  case_not_open: The case has ended, or was not sent in.
  case_not_approved: The case is not approved.
  case_not_decided: No decision has been made in the case.
catalogue:
  closes: "Open {day}"
  utility_opens: "The portal opens for new cases on {day}"
  drafts_before: "You may read the catalogue and write drafts already."
  draft_now: "You may write the draft now and send it in when it opens."
  search: Find the form
  search_help: "Search for what it is about, or for the old name of the form."
  hits:
    one: One hit for "{q}"
    other: '{count} hits for "{q}"'
  no_hits: No hits for "{q}"
  topics: What do you want to do?
  topic:
    plan: Clarify before you apply
    connect: Connect to water and sewer
    work: Work on private pipes
    meter: Fit or replace a water meter
    discharge: Discharge wastewater
    mains: Build pipes the municipality takes over
    running: Follow up a case you have
  sometimes: "(depends on the answers)"
  qualifications: Qualifications needed
  firm_proves: "The firm must have proven:"
  or: or
  qualifications_lead: "Whoever does the work must hold one of these:"
  for_private: Are you a private person?
  private_too: "Private persons send this in on the municipality's website, not here."
  private_hires: "Only a firm can send this in. Contact a plumbing, contracting or consulting firm."
  appeal: Appeal
  appeal_words: "The decision may be appealed within {weeks} weeks. The appeal is decided by:"
  old_names: Was called
  printable: Printable page
timeline:
  refer: A new case refers to this one
