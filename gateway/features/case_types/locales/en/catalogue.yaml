rows:
  row: Row
  add: Add a row
  remove: Remove row
  of:
    pipes:
      row: Pipe
      add: Add a pipe
    manholes:
      row: Manhole
      add: Add a manhole
    firms:
      row: Firm
      add: Add a firm
field:
  case_unknown: We cannot find the case. Check the case number.
  case_not_open: The case is closed or has not been submitted.
  case_not_approved: The case is not approved.
  case_not_permit: The case has no approved permit.
  case_not_yours: You may not change this case. Ask the firm that applied to do so.
  case_not_main: Give the number of the main case, not that of an exemption or revised plans.
  case_of_other_type: The case is about another kind of permit. Check the case number.
  case_not_decided: No decision has been made on the case, or it has already been appealed. Send a further appeal as a message in that case.
catalogue:
  closes: "Open {day}"
  utility_opens: "The portal opens for new cases on {day}"
  drafts_before: You can already browse the catalogue and write drafts.
  draft_now: You can write a draft now and submit it when submissions open.
  search: Find a form
  search_help: Search by subject or by the form's old name.
  hits:
    one: 1 result for "{q}"
    other: "{count} results for \"{q}\""
  no_hits: No results for "{q}"
  topics: What do you want to do?
  topic:
    plan: Get advice before you apply
    connect: Connect to water and sewer
    work: Work on private pipes
    meter: Fit or replace a water meter
    discharge: Discharge wastewater to a sewer or the environment
    mains: Build pipes for the municipality to adopt
    running: Follow up an existing case
  sometimes: "(depends on the answers)"
  if_demanded: (if relevant, or if the decision requires it)
  qualifications: Qualifications needed
  firm_proves: "The firm must have proof of:"
  or: or
  qualifications_lead: "The person doing the work must hold one of these:"
  for_private: Are you a private individual?
  private_too: Private individuals submit this on the municipality's website, not here.
  private_hires: Only a firm can submit this. Contact a plumbing, contracting or consulting firm.
  appeal: Appeal
  appeal_words: "You can appeal the decision within {weeks} weeks. The appeal is decided by:"
  old_names: Previously called
  printable: Printable page
timeline:
  refer: A new case refers to this one
