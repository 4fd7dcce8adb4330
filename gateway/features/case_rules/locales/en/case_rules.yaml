case_rules:
  title: Rules for new cases
  lead: Who gets a new case, and which notices are accepted automatically.
  kind:
    routing: Routing
    acceptance: Automatic acceptance of notices
  about:
    routing: The first matching rule applies. If none matches, the case goes to the zone of its property. Cases already received are not moved.
    acceptance: A new notice that matches is accepted as soon as its attachments have passed the virus scan. No caseworker looks at the answers or attachments, and the letter says that it was automatic.
  new:
    routing: New routing rule
    acceptance: New acceptance rule
  none: No rules.
  name: Name of the rule
  name_help: The firm sees the name in the letter.
  when: When does the rule apply?
  then: Who gets the case?
  type: Case type
  any_type: All case types
  zones: The property is in
  zones_help: With nothing ticked, the rule applies everywhere.
  no_zone: None of the zones
  or: or
  answers: Answers in the form
  answers_help:
    routing: For each question with a tick, the firm must have chosen at least one of the ticked answers. Questions without a tick are ignored.
    acceptance: For each question with a tick, the firm must have answered, and chosen only ticked answers. Questions without a tick are ignored.
  answer_yes: 'Yes'
  answer_no: 'No'
  to_zone: To zone
  to_caseworker: To caseworker
  property_zone: The zone of the property
  zone_default: The zone's default caseworker
  state: The rule is
  enabled: 'On'
  disabled: 'Off'
  has_fault: Needs fixing
  to_fix: Rules that need fixing
  faulty: The rule is skipped until it is fixed.
  dropped_on_save: Saving removes the questions and answers that no longer exist. The rule may then match more cases than before.
  switch_on: Switch on
  switch_off: Switch off
  edit: Edit
  up: Move up
  down: Move down
  save: Save the rule
  delete: Delete the rule
  delete_help: Cases to which the rule was applied still show what it said.
  deleted: The rule has been deleted.
  versions: Versions
  built_in: Built into the portal
  ref: '{name}, version {version}'
  routed_by: Routed on receipt by rule
  skipped: Rule that matched but had a fault
  accepted_by: Accepted automatically by rule
  pending: Will be accepted automatically after the virus scan
  blocked: Not accepted automatically, because a file was rejected or something changed after submission
  automatic: Accepted automatically by the rule “{name}”, version {version}.
field:
  type_missing: The case type does not exist.
  type_not_notice: Only notices of work can be accepted automatically.
  question_missing: The rule depends on a question that the form does not have.
  answer_missing: The rule depends on an answer that the form does not offer.
  zone_missing: The zone does not exist.
  caseworker_left: The person who should get the case is no longer a caseworker here.
  target_missing: Choose a zone or a caseworker.
  target_not_allowed: An acceptance rule cannot route the case.
refusal:
  RuleNotFound: We cannot find the rule.
documents:
  letter:
    acceptance: Reply to notice
sent_message:
  notice_accepted_automatically: Notice accepted automatically
trail:
  kind:
    case_rule: Rule for new cases
  did:
    case_rule_saved: Rule saved
    case_rule_reordered: Rule reordered
    case_rule_deleted: Rule deleted
    case_routed_by_rule: Case routed by rule
audit:
  fact:
    rule: Rule
    version: Version
    enabled: Enabled
    case_type: Case type
    zones: Zones
    to_zone: To zone
    position: Position
    accepted_by: Accepted by
  value:
    kind:
      routing: Routing
      acceptance: Automatic acceptance
