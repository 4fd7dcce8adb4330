draft:
  behind: "{name} has saved changes to this step. Review them before you continue."
  see_changes: View changes
  versions: Earlier versions of the draft
  versions_words: You can restore anything written in the draft until it is submitted. Removed files cannot be restored.
  delete: Delete draft
  delete_words: All answers and files in the draft will be deleted for everyone in the firm. This cannot be undone.
  delete_now: Yes, delete the draft
  no_versions: Nothing has been saved yet.
  stands_now: Current draft
  restore: Restore
  also_writing: "{name} saved this draft {when}. You can both edit it, and you will be asked before overwriting each other's changes."
  copied: Copy of {case}
  copied_words: Check the answers before you submit.
  dropped: "The following was not copied:"
  prefilled: Some fields are filled in with your previous answers. Check them.
  follows_on: Based on
  duplicate_own: 'You already have an open case of this type on the property:'
  duplicate_other: The utility already has an open case of this type on the property, from another firm.
  both_wrote: You have both edited the same fields
  both_wrote_words: Choose which answer to keep. Everything else has been saved.
  mine: My answer
  theirs: '{name}, saved {when}'
  keep_chosen: Save selected answers
  last_saved: Saved by {name} {when}
  again: Create a similar case
  again_words: You get a new draft with the answers from this case. Attachments are not copied.
  copy: Copy to a new draft
  reason:
    gone: the question is no longer asked
    does_not_fit: the answer is no longer valid
    attachment: attach files again
    date_passed: the date has passed
refusal:
  NoSuchVersion: We cannot find the version.
timeline:
  expire: Draft deleted due to inactivity
