restores:
  title: Restores
  lead: This page shows what was lost when a backup was restored, and what you must follow up. The lists are deleted after 30 days.
  card: See what was lost when a backup was restored.
  none: No backup has been restored.
  waiting: Restore to review
  period: Lost from {start} to {end}
  banner: The portal has been restored from a backup.
  banner_words: Anything that was saved or submitted from {start} to {end} is gone. Check your cases and orders, and do again what is missing.
  about:
    known: Removed access, changed passwords, shieldings and deletions still apply. Other work from this period must be done again.
    unknown: The portal does not know all that happened in this period, so the lists are incomplete. Use email, the archive and the billing system, and ask those who were at work.
  reviewer:
    administrator: Administrator
    archivist: Archive
    duty_officer: Duty centre
  task:
    known:
      administrator: Go through the lists, and see that the people named are informed. Settings, prices and zones that were changed must be changed again. The audit log shows what was done.
      archivist: Mark lost cases and journal entries as void in the archive. Register lost access requests again.
      duty_officer: Publish again the notices that are gone. Check open incidents, water that is off, and the roster.
    unknown:
      administrator: API keys, webhooks, calendar links, owners' links, wall displays and the public journal are paused until you have finished. Remove or suspend again the users, firms and keys that were removed in this period, correct owners' links that went to the wrong recipient, and ask everyone who changed a password or erased an account to do it again. In the billing system, credit the lines that have the skipped numbers, and check the fees that were corrected.
      archivist: Shield again what was shielded in this period. Firms can see it until you have. The public journal is paused until you have finished. In the archive, mark the cases and entries that have the skipped numbers as void.
      duty_officer: Compare the public notices with what applies now. A notice that was published in this period is gone, and one that was ended is shown again. Also check open incidents, water that is off, and the roster.
  open: Not reviewed
  done: Reviewed
  done_by: Reviewed by {name} on {at}.
  finish: Mark as reviewed
  resume: Mark as reviewed, and resume
  inform: 'Inform: {name}'
  message: Message
  banner_link: See what is gone
  kind:
    retained_notice: Public notices that have been retained
    incident: Open incidents that have been retained
    notice: Public notices that are gone
    case: Cases that are gone
    decision: Decisions, answers and endings that are gone
    step: Cases that have lost steps or messages
    order: Orders that are gone or set back
    entry: Journal entries that are gone
    access_request: Access requests that are gone or unanswered again
    message: Notifications that were sent about the cases
    credit: Fees that have been credited
    reversal: Meter swaps that have been reversed
    skipped: Skipped numbers
    account: Access that must be given again
    firm: Firms that must be registered or handled again
    key: Keys and webhooks that are gone
    paused: Keys and webhooks that were paused
    withdrawal: Access that remains removed or reduced
    shielding: Shieldings that still apply
    disposal: Cases that have been deleted again
  advice:
    retained_notice: They were published after the backup, and are still shown. Check them.
    incident: Check them. Photos, and steps on an ordered shut-off, may be missing.
    notice: Residents have received them, but the portal shows what applied before. Publish or end them again.
    case: They must be submitted again, and then get a new number.
    decision: The recipient has received them, and they still apply. Record the same again.
    step: The timeline of each case says that something is gone.
    order: The crew or the firm may rely on a time, or the water may be off. Order or record it again.
    entry: The running number and the case, with the archive's number where it is known.
    access_request: The deadline still runs. Register the request or the answer again.
    message: The recipients may have read about something that the portal no longer has.
    credit: The case or order is gone. The fee is charged anew when the work is done again.
    reversal: The next file for billing has a line that reverses the swap. It returns when the case is closed again.
    skipped: They have been used, or may have been, and are not issued again.
    account: Invite the person again, or give the role again.
    firm: The registration, approval or change is gone.
    key: The owner must create them again.
    paused: Before you resume, ask the owners to end those that should not apply.
    withdrawal: You need do nothing.
    shielding: You need do nothing.
    disposal: You need do nothing.
timeline:
  lose_steps: Later steps and messages on the case were lost when the portal was restored
  lose_decision: A decision, an answer or an ending was lost when the portal was restored. It must be recorded again
trail:
  did:
    backup_restored: Backup restored
    restore_reviewed: Restore reviewed
    case_restored: Case set back to the backup
sent_message:
  restore_with_notices: Public notices since the backup
  restore_check_notices: Public notices to check after a restore
  restore_to_review: Restore to review
refusal:
  CaseLost: The case was lost when the portal was restored.
  PausedAfterRestore: This is paused because the portal has been restored from a backup. It resumes when an administrator has reviewed the restore.
refusal_detail:
  CaseLost: It must be submitted again, and gets a new number. If you have had an answer or a decision in it, contact us and give the old number.
