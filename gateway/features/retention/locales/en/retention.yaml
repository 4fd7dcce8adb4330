retention:
  title: Retention
  lead: An ended case is deleted from the portal when the rule for its type says so, but never before the archive has confirmed all its documents.
  rules: Rules
  no_rules: There are no rules, so no cases are deleted.
  in_force: In force
  proposed: Awaiting approval
  after.one: Deleted one year after the last document.
  after.other: Deleted {count} years after the last document.
  reach: 'Cases that can be deleted now: {due}. Cases waiting for the archive or an access request: {held}.'
  proposed_by: Proposed by {name} on {day}.
  approved_by: Approved by {name} on {day}.
  approve: Approve the rule
  end: End the rule
  withdraw: Withdraw the proposal
  new: Propose a rule
  new_lead: Another archivist or administrator must approve it. Deletion begins a week later, and cannot be undone.
  type: Case type
  choose: Choose a case type
  years: Number of years
  years_help: Counted from the last document in the case.
  basis: Basis
  basis_help: The decision, or the item in the retention plan.
  propose: Propose the rule
  log: Deleted cases
  none_disposed: No cases have been deleted.
  disposed.one: Deleted {day}, one document
  disposed.other: Deleted {day}, {count} documents
  in_archive: Archive case {number}
  permanent: Many cases must be preserved permanently
  permanent_words: They include the network, discharges, private water pipes and each property's connection (bevaringsforskrifta, section 77). Do not propose or approve a rule for such cases until you know that the archive preserves them.
refusal:
  OwnRetentionRule: Someone else must approve a rule that you proposed.
  RetentionRuleNotFound: The rule has ended or been replaced.
