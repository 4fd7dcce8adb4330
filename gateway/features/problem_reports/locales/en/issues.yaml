issue:
  title: Report a problem
  lead: Is something in the portal broken or hard to understand? Let us know here. If it is about a case, send a message on the case instead.
  known_already: Known problems
  what: What happened?
  what_help: Describe what you were trying to do and what happened instead.
  email: Email
  email_help: Enter your address if you want a reply.
  sent_too: Also included in the report
  page: Page
  request_id: Reference
  browser: Browser
  build: Portal version
  reporter: Name
  nothing_else: Nothing you have entered in other forms is included.
  send: Submit report
  sent: Thank you for your report
  sent_words: Your report number is {reference}. Bookmark this page to follow its progress. If we have your email address, we will notify you when we reply or fix the problem.
  picture: Add a screenshot
  picture_sent: Screenshot received. You can add more.
  choose_picture: Screenshot
  picture_help: Check that the screenshot shows only what we need to see. Only the utility's administrators can view it.
  send_picture: Upload screenshot
  state:
    new: New
    known: Known problem
    mended: Fixed
    no_fault: Not a fault
issues:
  title: Problem reports
  lead: Problems that users have reported with the portal itself.
  view:
    open: Open
    settled: Resolved
  none: No reports here.
  doubles:
    one: reported by 1 other person
    other: reported by {count} other people
  is_published: on the status page
  numbered: Report {reference}
  pictures: Screenshots
  picture_of: Screenshot for report {reference}
  joined: Others who reported the same problem
  answered: Reply from {name}
  part_of: Answered together with another report
  part: Separate reports
  settle: Reply
  state: Status
  answer: Reply to the reporter
  answer_help: Emailed to everyone who reported the problem. If you choose "Fixed", they are notified even if you leave this blank.
  save: Save and send
  publish: Publish as a known problem
  publish_again: Edit the text on the status page
  publish_words: Shown to everyone on the status page, and to anyone about to report a problem.
  known_title: What is wrong?
  workaround: Workaround
  workaround_help: Keep it as simple as possible.
  publish_button: Publish
  same: Merge with a duplicate report
  same_as: Which report?
  same_help: The report you choose is kept, and its reply goes to everyone.
  join: Merge
portal_status:
  title: Status
  all_up: Everything is working normally.
  some_down: Something is not working right now. We have been notified and are working on it.
  now: Current status
  task:
    emergencies: Report an emergency
    login: Log in
    applications: Applications and cases
    documents: Documents and attachments
    messages: Notifications and announcements
  works: Working
  down: Not working
  saved: Your saved work is safe. In an emergency, call the number at the top of the page.
  checked: Checked at {when}.
  again: Check again
  freezes: Planned freezes
  no_freezes: No freezes are planned.
  known: Known problems
  none_known: There are no known problems.
  not_said: We cannot load the list right now.
  since: Since {day}
releases:
  title: What's new
  version: Version {version}, {day}
  since_last: New since your last visit
refusal:
  IssueNotFound: We cannot find the report.
  IssueJoined: This report has been merged with another. Reply to that one instead.
sent_message:
  issue_answered: Reply to a problem report
trail:
  kind:
    issue: Problem report
  did:
    issue_reported: Problem reported
    issue_settled: Problem report handled
    issue_joined: Problem reports merged
    issue_parted: Problem reports separated
    issue_published: Known problem published
    issue_forgotten: Problem report deleted
