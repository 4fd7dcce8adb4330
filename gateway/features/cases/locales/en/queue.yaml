queue:
  view:
    min-tur: Waiting for me
  filters: Filters
  any:
    type: All case types
    firm: Firm or org. no.
    assignee: All caseworkers
    zone: All zones
    status: All statuses
    due: All deadlines
  total:
    one: 1 case
    other: "{count} cases"
  matching: Search “{q}”
  total_over: More than {number} cases
  columns: Columns
  save_columns: Save columns
  saved_views: Views
  tools: Tools
  column:
    number: Case number
    type: Case type
    title: Title
    place: Place
    firm: Applicant
    status: Status
    due: Deadline
    submitted: Submitted
    updated: Changed
    caseworker: Caseworker
    zone: Zone
  returned: Proposal sent back
  select_all: Select all on this page
  select_first: Select at least one case first.
  selected: "{number} selected"
  bulk: Actions for selected cases
  take: Take cases
  approve: Approve proposals
  done:
    take:
      one: You have taken 1 case.
      other: You have taken {count} cases.
    assign:
      one: 1 case reassigned.
      other: "{count} cases reassigned."
    accept:
      one: 1 notice accepted.
      other: "{count} notices accepted."
    approve:
      one: 1 decision made.
      other: "{count} decisions made."
  not_done:
    one: 1 case needs your attention
    other: "{count} cases need your attention"
  not_open: This action does not apply to the case's type or status.
  preview:
    title: Preview
    open: Preview case {number}
    close: Close the preview
    take: Take the case
    approve: Approve the proposal
    stale: The case has changed. Preview it again.
    news_since: The applicant has sent something since the proposal was written.
