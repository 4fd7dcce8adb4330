queue:
  next: Next case
  title: Cases
  search: Search by case number, firm, client, address or text
  none: No cases here.
  view:
    aktive: With the utility
    mine: Assigned to me
    hos-foretak: With the applicant
    alle: All
firms:
  title: Firms
  lead: Firms that have applied for access, longest waiting first.
  none: No firms here.
  waiting: Applied {when}
  warnings: Check the register
  says: Details given by the firm
  people: People
  reason: Reason
  registry: Business register
  other_name: The name differs from the application
  approve: Approve firm
  approve_anyway: Approve despite the register's warning
  approve_anyway_words: "Verify the firm another way before you approve it. The business register says:"
  note: Note to the firm
  reject: Reject
  reject_reason: Reason (sent to the firm)
  not_looked_up: The register has not responded yet, so the details have not been checked. We will keep trying.
  expected: "The firm expects an answer by {day}"
freezes:
  title: Freezes
  lead: Periods when firms cannot submit cases. All banners and dates are based on these settings.
  span: From {start} to {end}
  stops: "Blocks:"
  change: Change or cancel
  change_lead: Everyone who was notified of the freeze will be notified of the change.
  start: Starts
  end: Ends
  save: Save changes
  cancel: Cancel freeze
  plan: Schedule a freeze
  blocks: What is blocked?
  reason: Reason
  emergency: Emergency reports, appeals and messages are never blocked.
  announce: Announce from
  announce_help: Leave blank to announce it immediately.
desk:
  title: Editorial
  new: New article
  draft: Draft
  published: Published
  changed: Changed {when}
  headline: Headline
  lead: Summary
  body: Text
  save: Save
  publish: Publish
  see: View published article
  planned: Scheduled for {when}
  preview: Preview
  preview_words: This is how the news article will look. Nothing has been saved.
  when: Publish at
  when_help: Leave blank to publish immediately.
  correction: Correction
  correction_help: Explain what was corrected, for people who have already read the article. Leave blank for typos.
  files_later: You can add attachments after saving the draft.
  go_on: Publish …
  publish_title: 'Publish “{title}”'
  mailed: "Emailed {when}. Recipients: {count}. No one receives it twice."
  send: Send
  send_more: Send to more firms
  send_title: 'Send “{title}” to more firms'
  firms: Also send to firms
  firms_help: Subscribers always receive the article by email. Approved firms receive it if you select their trade.
  count: Show number of recipients
  receivers: Will be emailed to {subscribers} subscribers and {firms} firms.
  further_receivers: Will be emailed to up to {firms} firms.
  so_many_firms:
    one: '{count} firm'
    other: '{count} firms'
running:
  title: Operations
  away: Not responding
  parked: Failed events
  parked_lead: Events that could not be processed after several attempts. Fix the cause and retry.
  none_parked: No failed events.
  event: Event
  service: Service
  tries: Attempts
  since: Failed
  problem: Cause
  replay: Retry
  deliveries: Deliveries
  none_sent: Nothing has been sent yet.
  none_failed: All messages have been delivered or are on their way.
  every: All
  not_arrived: Not delivered
  message: Message
  channel: Channel
  to: To
  state: Status
  made: Created
channel:
  sms: SMS
  email: Email
  call: Call
delivery:
  waiting: Waiting
  sending: Sending
  sent: Sent
  delivered: Delivered
  failed: Failed
  expired: Expired
