trail:
  did:
    case_affected: Effect of another case changed
    reversal_handled: Reversal handled
action:
  announce_reversal: Give notice of reversal
  drop_reversal: Withdraw the notice of reversal
  reverse_decision: Reverse the decision
  release_hold: Release the hold
  end_permit: End the permit
  restore_permit: Restore the permit
timeline:
  announce_reversal: Notice of reversal
  drop_reversal: Notice of reversal withdrawn
  reverse_decision: Decision reversed
  release_hold: We released the hold
  end_permit: We ended the permit
  restore_permit: The ending of the permit is undone
  appeal_reversal: The appeal is against a reversal
  overturn_reversal: The appeal against the reversal has succeeded
  effect_conditions: Conditions from another case have changed
  close_ended: The case is closed
  reopen_ended: The case is reopened
  effect_held: The work must wait for another case
  effect_released: The work need no longer wait
  effect_drawings: Other plans apply
  effect_replaced: The permit is replaced
  effect_ended: The permit no longer applies
  effect_restored: The permit applies again
stage:
  held: On hold
  replaced: Replaced
  ended: Permit ended
reason:
  held: The work must wait for another case. See the top of the case.
  no_permit: The case has no running permit.
  permit_ended: The case was closed with its permit, and reopens if that applies again.
field:
  orders_cancelled: The firm has ordered work that is not done. It will be cancelled.
  period_has_ended: The period applied for is over, so the permit would expire at once. If the applicant needs a new period, ask for it in a deficiency letter.
  approval_is_lost: The applicant loses the approval until a new decision is made. Use this ground only if that does no harm, for example if the applicant asked for it.
  not_granted: The case has an exemption or revised plans that are not granted.
  reversal_appealed: The reversal is appealed. If the appeal succeeds, this decision is set aside.
  case_held: The work in the case must wait for an exemption or revised plans.
  already_notified: The decision has already been sent to the applicant. Choose another ground.
  notice_missing: The applicant must be notified first. Use "Give notice of reversal", or choose why no notice is needed.
  notice_running: The time for comments has not run out. Wait, or choose why you need not.
  notice_period: Choose a day from tomorrow to twelve weeks ahead.
  needs_revision: The case is approved, so a new drawing needs a new decision. Send it as revised plans.
  not_replaceable: This document cannot be replaced. Choose one that was submitted in the case.
  no_revisions: We do not take revised plans in the portal. Write to us in the case.
effects:
  heading:
    held: Do not start, and stop any work under way. It must wait for another case.
    replaced: The permit is replaced by a new one.
    ended: The permit no longer applies.
  staff:
    held: The work must wait for another case.
    replaced: The permit is replaced by a new one.
    ended: The permit no longer applies.
  waiting:
    holds: not decided.
    amends: not decided.
  refused:
    holds: not granted ({day}).
    amends: not approved ({day}). The plans are as before.
  applies:
    holds: granted on {day}.
    amends: approved on {day}. The changes take precedence over the application.
    replaces: replaces this permit.
    ends: ends this permit.
  is_released: The work need not wait for it.
  what_is_approved: What is approved
  acceptance_undone: Our answer to the notice no longer applies. Wait with the work until you get a new one.
  built_without: The work is reported complete, but the exemption is not granted.
  read_decision: Read the decision
  ended_by_staff: "Ended on {day}:"
  after_refusal: The work waits until we have seen that the plans follow the rule. Send changed drawings if that is needed and not done, or write to us.
  after_refusal_staff: After an exemption is refused, the work waits until an approver chooses "Release the hold", even if later plans are approved.
  held_if_approved: Even if this case is approved, the work must wait for the case above.
  see_main: See the main case {number} for the current drawings, and whether the work may start
  none_named: The case does not name the earlier permit. If the property has one, an approver must choose "End the permit" there.
  before_sending:
    holds: Once you submit this, the work in the main case must wait until it is granted.
    amends: Changed drawings need a new decision. Once you submit them, the work in the main case must wait for the answer.
  continue: Continue with an application
  continue_lead: Choose what to apply for. The answers from {number} are filled in.
  continued: The firms on that case are invited when you submit.
  continues: Continues from {number}
  words:
    release_hold: The firms can again report the start and order work, by the approved plans.
    end_permit: For a permit that is no longer in use, as when a separator is removed. The duty to report ends. If the applicant disagrees, reverse the decision instead.
    restore_permit: The tasks return with their original deadlines. Cancelled orders must be placed again.
    drop_reversal: The decision stands, and the applicant is notified.
drawings:
  current: Current drawings
  submitted: The drawings that an approval will cover
  unavailable: cannot be shown now. Ask us before you use another version.
  revised_by: Revised in {number}
  revised: From revised plans
  replaced_by: Replaced by {name}
  replaces: Replaces {name}
  what: What are you sending?
  which: Drawing
  other_documents: Other documents and information
  new_version: New version of "{name}"
  new_drawing: A new drawing
  something_else: Something other than a drawing
  needs_decision: The case is approved, so the drawing needs a new decision. You describe the change and attach the file in the next step.
  no_decision: This needs no new decision, and does not change what is approved.
  with_application: It is handled with the case, and needs no decision of its own.
  revise: Continue to revised plans
  which_replaced: Which approved drawings are replaced?
  which_replaced_help: The drawings that you do not tick still apply.
reversal:
  announce_words: The applicant gets a letter and may comment. The decision applies meanwhile.
  announce_again: Give a new notice of reversal
  what_is_wrong: What is wrong with the decision, and what may change?
  respond_by: Deadline for comments
  reverse_words: The decision is set aside at once, and orders that are not done are cancelled. The applicant gets a letter. The case is then decided in the usual way, with a new appeal period and no new fee.
  why: Ground for reversal (Public Administration Act §[reversal])
  ground:
    invalid: The decision is invalid
    other_basis: Another act, the decision itself or general rules allow it
    no_detriment: The change is to no party’s detriment
    not_notified: The decision has not reached the applicant
  notice_omitted: Exception from advance notice
  notice_help: If the reversal is to the applicant’s detriment, a notice must have run out, unless an exception applies (§[advance_notice]).
  no_exception: No exception
  omitted:
    heard: The applicant has already commented, or had time to
    urgent: The reversal might otherwise come too late
    no_address: The applicant has no known address
  announced: We are considering reversing the decision. It applies until further notice. The applicant may comment in a message up to and including {day}.
  comments_ended: We are considering reversing the decision. It applies until further notice. The deadline for comments was {day}.
  announced_staff: The applicant has notice of reversal, and may comment up to and including {day}.
  reversed: The decision was reversed on {day}.
  appeal: Appeal against the reversal
  overturned: The appeal against the reversal has succeeded. The case will get a new decision in line with that.
  to_settle: An approver must reverse the decision or withdraw the notice.
