by_post:
  receipt:
    next: The case goes to a caseworker. We will answer by letter.
    next_zone: The case goes to {zone}. We will answer by letter.
    summary_heading: What we have registered
  deficiency:
    how: Reply by post or e-mail, and give the case number. If you need more time, tell us before the deadline.
    marked: See page {page} of the document.
  decision:
    appeal_how: Send us the appeal in writing, by post or e-mail. Say which decision you appeal, what you want changed, and why (section 32 of the Public Administration Act).
  acceptance:
    next: Tell us which firm will do the work, unless it is already done.
  closing:
    asked: We asked for information on {asked}, with the deadline {due}, but have not had a complete answer.
    next: To have the work considered, you must send a new application.
