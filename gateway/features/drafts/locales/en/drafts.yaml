draft:
  behind: '{name} has saved in this step. See the changes before you write on.'
  see_changes: See the changes
  versions: Earlier versions of the draft
  versions_words: Everything written in the draft can be brought back until it is submitted. Files that were removed are deleted.
  delete: Delete the draft
  delete_words: Every answer and file in the draft is deleted for the whole firm. This cannot be undone.
  delete_now: Yes, delete the draft
  no_versions: Nothing has been saved yet.
  stands_now: The draft as it is now
  restore: Bring back
  also_writing: '{name} saved in this draft {when}. You can both write: neither overwrites the other without being asked.'
  copied: Copy of {case}
  copied_words: Look over the answers before you submit.
  dropped: 'This was not taken along:'
  prefilled: Some fields are filled in with what you answered last. Please check them.
  follows_on: Follows on
  duplicate_own: 'You already have an open case of this type on the property:'
  duplicate_other: The utility already has an open case of this type on the property, from another firm.
  both_wrote: You have both written in the same fields
  both_wrote_words: Choose which answer is to stand. Everything else is saved.
  mine: My answer
  theirs: '{name}, saved {when}'
  keep_chosen: Save what is chosen
  last_saved: '{name} saved {when}'
  again: Make a case like this
  again_words: You get a new draft with the answers of this case. Attachments are not taken along.
  copy: Copy to a new draft
  reason:
    gone: the question is no longer asked
    does_not_fit: the answer no longer fits
    attachment: attach files again
    date_passed: the date has passed
refusal:
  NoSuchVersion: We cannot find the version.
timeline:
  expire: The draft was deleted because nobody wrote in it
