issue:
  title: Report a fault
  lead: Is something in the portal broken or hard to understand? Tell us here. If it is about a case, write in the case.
  known_already: We know of this
  what: What happened?
  what_help: Write what you tried to do, and what happened instead.
  email: E-mail
  email_help: Give it if you want an answer.
  sent_too: This is sent too
  page: The page it is about
  request_id: Reference
  browser: Browser
  build: Version of the portal
  reporter: Name
  nothing_else: What you have written in other forms is not sent.
  send: Send the report
  sent: Thank you for telling us
  sent_words: The report has the number {reference}. Keep the address of this page if you want to follow it. If we have your e-mail, you hear from us when we have answered or mended the fault.
  picture: Add a screenshot
  picture_sent: We have the picture. You can add more.
  choose_picture: Picture
  picture_help: Check that the picture shows no more than we need to see. Only the utility's administrators see it.
  send_picture: Send the picture
  state:
    new: New
    known: Known fault
    mended: Mended
    no_fault: Not a fault
issues:
  title: Reported faults
  lead: What people report of faults in the portal itself.
  view:
    open: Open
    settled: Settled
  none: No reports here.
  doubles:
    one: reported by one more
    other: reported by {count} more
  is_published: on the status page
  numbered: Report {reference}
  pictures: Screenshots
  picture_of: Screenshot of report {reference}
  joined: Others who reported the same
  answered: The answer from {name}
  part_of: Answered together with another report
  part: Part them again
  settle: Answer
  state: How does it stand?
  answer: Answer to whoever reported it
  answer_help: Sent by e-mail to everybody who reported the fault. When you choose "Mended", they are told so even if you write nothing.
  save: Save and send
  publish: Make it a known fault
  publish_again: Change what the status page says
  publish_words: Shown to everybody on the status page, and to those about to report a fault.
  known_title: What is wrong?
  workaround: What can one do meanwhile?
  workaround_help: Write it as simply as you can.
  publish_button: Publish
  same: Somebody else has reported the same
  same_as: Which report?
  same_help: The one you choose stays, and its answer goes to everybody.
  join: Join them
portal_status:
  title: Status
  all_up: Everything works as it should.
  some_down: Something does not work right now. We have been told and are working on it.
  now: Right now
  task:
    emergencies: Report an emergency
    login: Log in
    applications: Applications and cases
    documents: Documents and attachments
    messages: Notifications, news and seminars
  works: Works
  down: Does not work
  saved: What you have saved is safe. If it is urgent, ring the number at the top of the page.
  checked: Checked at {when}.
  again: Check again
  freezes: Planned downtime
  no_freezes: No downtime is planned.
  known: Known faults
  none_known: We know of no faults.
  not_said: We cannot fetch the list right now.
  since: Since {day}
releases:
  title: What is new
  version: Version {version}, {day}
  since_last: New since your last visit
refusal:
  IssueNotFound: We cannot find the report.
  IssueJoined: This one is joined to another report. Answer that one instead.
sent_message:
  issue_answered: Answer to a report of a fault in the portal
trail:
  kind:
    issue: Reported fault
  did:
    issue_reported: Fault in the portal reported
    issue_settled: Report of a fault handled
    issue_joined: Reports of faults joined
    issue_parted: Reports of faults parted
    issue_published: Known fault published
    issue_forgotten: Report of a fault deleted
