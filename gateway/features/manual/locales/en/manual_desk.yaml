# Editing the user manual.
manual_desk:
  title: Help pages
  place: The help pages, and searches that found nothing.
  lead: The portal has default help pages for everything. You can replace them with your own or add more.
  new: New page
  change: Edit this page
  own: Custom text
  shipped: Default text
  outdated: The default text has changed
  outdated_words: The default text has changed since you wrote yours. Compare the two at the bottom of the page, and save when yours is up to date.
  questions: Unanswered questions
  questions_lead: Searches that found nothing. We do not know who made them.
  no_questions: No unanswered questions.
  times:
    one: Once
    other: '{count} times'
  answer: Write an answer
  settle: Dismiss
  asked: Someone searched for "{words}". Once you save, that search will find this page.
  asked_as: Search terms
  asked_as_help: Other words people may use when they look for this.
  where: Where should the page appear?
  save: Save for everyone
  see: View page
  files_later: You can add attachments after saving your own text.
  preview_words: This is how the page will look. Nothing has been saved.
  versions: Earlier versions
  earlier: This is the text from {when}. Save it to restore it.
  dropped: Restored the default text
  drop: Restore default text
  drop_words: Readers will see the default text. Your text is kept under earlier versions.
  remove: Remove page
  remove_words: Readers will no longer see the page.
  drop_yes: Yes, continue
refusal:
  ManualChapterNotFound: We cannot find your custom text.
trail:
  kind:
    manual: Help page
  did:
    manual_changed: Help page changed
    manual_question_settled: Question about the portal resolved
