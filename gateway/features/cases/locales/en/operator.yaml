queue:
  next: Next case
  title: Cases
  search: Search case number, firm, client, address or text
  none: No cases here.
  view:
    aktive: Waiting for us
    mine: Mine
    ufordelte: Unassigned
    godkjenning: For approval
    hos-foretak: With the firm
    alle: All
firms:
  title: Firms
  lead: Firms that ask for access. Those who have waited longest come first.
  none: No firms here.
  waiting: Applied {when}
  warnings: See the register
  says: The firm states
  people: People
  reason: Reason
  registry: Business register
  other_name: The name differs from the application
  approve: Approve the firm
  approve_anyway: Approve although the register warns
  approve_anyway_words: 'Check the firm in another way before you approve it. The register says:'
  note: Note to the firm
  reject: Reject
  reject_reason: Reason, told to the firm
  not_looked_up: The register has not answered yet. The details have not been checked. We ask again until the register answers.
freezes:
  title: Downtime
  lead: Periods when firms cannot send in. Every banner and date follows what stands here.
  span: From {start} to {end}
  stops: 'Stops:'
  change: Change or cancel
  change_lead: Whoever was told of the downtime is told of the change.
  start: Starts
  end: Ends
  save: Save the change
  cancel: Cancel it
  plan: Plan downtime
  blocks: What is closed?
  reason: Reason
  emergency: Emergencies, appeals and messages are never closed.
  announce: Announced from
  announce_help: 'Empty: at once.'
desk:
  title: Editor's desk
  new: New post
  draft: Draft
  published: Published
  changed: Changed {when}
  headline: Headline
  lead: Lead
  body: Text
  save: Save
  publish: Publish
  see: See the published post
  planned: 'Published {when}'
  preview: Preview
  preview_words: This is how the news will look. Nothing is saved.
  when: Publish at
  when_help: Leave it empty to publish at once.
  correction: Correction
  correction_help: What was put right, for those who have read it. Leave it empty for typing errors.
  files_later: You add pictures and attachments when the draft is saved.
  go_on: Publish …
  publish_title: 'Publish “{title}”'
  mailed: 'Sent by e-mail {when}. Recipients: {count}. Nobody gets it twice.'
  send: Send
  send_more: Send to more firms
  send_title: 'Send “{title}” to more firms'
  firms: Send to firms as well
  firms_help: Subscribers always have the news by e-mail. Approved firms have it when you choose their profession.
  count: Show the number of receivers
  receivers: 'Sent by e-mail to {subscribers} subscribers and {firms} firms.'
  further_receivers: 'Goes by e-mail to up to {firms} firms.'
  so_many_firms:
    one: one firm
    other: '{count} firms'
running:
  title: Operations
  away: Not answering
  parked: Parked events
  parked_lead: What could not be handled after several tries. Fix the cause and replay.
  none_parked: No parked events.
  event: Event
  service: Service
  tries: Tries
  since: Parked
  problem: Cause
  replay: Replay
  deliveries: Deliveries
  none_sent: Nothing has been sent yet.
  none_failed: All we have sent has arrived or is on its way.
  every: All
  not_arrived: Did not arrive
  message: Message
  channel: Channel
  to: To
  state: State
  made: Made
channel:
  sms: SMS
  email: E-mail
  call: Call
delivery:
  waiting: Waiting
  sending: Sending
  sent: Sent
  delivered: Delivered
  failed: Failed
  expired: Expired
