# The editor's part of the manual.
manual_desk:
  title: Help pages
  place: What people read when they need help, and what they did not find.
  lead: The portal has a text for everything. You can write your own instead, or add more.
  new: New page
  change: Change this page
  own: Own text
  shipped: The portal's own text
  outdated: The portal's text has changed
  outdated_words: The portal's own text has changed since you wrote yours. Compare with it at the foot of the page, and save when yours is right.
  questions: Questions without an answer
  questions_lead: People have searched for this and not found it. We do not know who.
  no_questions: No questions wait for an answer.
  times:
    one: Once
    other: '{count} times'
  answer: Write an answer
  settle: Take away
  asked: 'Somebody searched for "{words}". When you save, they find this page.'
  asked_as: Search words
  asked_as_help: Other words people may use when they look for this.
  where: Where does the page belong?
  save: Save for everybody
  see: See the page
  files_later: You can add pictures and attachments once you have saved a text of your own.
  preview_words: This is how the page will look. Nothing is saved.
  versions: Earlier versions
  earlier: This is the text of {when}. Save it to use it again.
  dropped: Went back to the portal's text
  drop: Go back to the portal's text
  drop_words: Readers get the portal's own text. What you have written is found under earlier versions.
  remove: Remove the page
  remove_words: Readers do not have the page any more.
  drop_yes: Yes, do it
refusal:
  ManualChapterNotFound: We do not find your own text.
trail:
  kind:
    manual: Help page
  did:
    manual_changed: Help page changed
    manual_question_settled: Question about the portal settled
