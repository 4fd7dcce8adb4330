draft:
  behind: "{name} has saved changes to this step. Review them before you continue."
  usual_types: Your usual types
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
  copied_words: The technical answers are included.
  dropped: "The following was not copied:"
  prefilled: Some fields are filled in with what we already know. Check them.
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
  again_words: You get a new draft with the technical answers. Customer, meters, references and attachments are not copied.
  copy: Copy to a new draft
  reason:
    customer: About the previous customer
    meter: About the previous meter
    this_job: Belongs to the previous case
    gone: The question is no longer asked
    does_not_fit: The answer is no longer valid
    attachment: Attach files again
    date_passed: The date has passed
  same_property: Is the new case also for {place}?
  change_known: "Filled in for you. Press to change."
sorter:
  choose: Choose all the files
  help: Or drag them here. We suggest where each file belongs.
  check: Check that each file has the right attachment type.
  field_of: Attachment type for {name}
  attach: Attach the files
  unsorted: "Not included: select an attachment type, or remove the file."
  done: The files are listed under their attachment types below.
  left_out: These files were not attached
  left_out_help: To include them, choose them again in the form.
  dismiss: Leave them out
refusal:
  NoSuchVersion: We cannot find the version.
timeline:
  expire: Draft deleted due to inactivity
name_lookup:
  none: The number is not in the business register. Check it, or type the name yourself.
  unavailable: The business register is not responding. Type the name yourself.
