type_sections:
  title: Checks, approval and work
  none: Not chosen
  never: Never
  position: Question {number}
  applies_when: Applies when the answer is
  applies_if: Applies when “{question}” is {answers}
  save_and_stay: Save and continue here
  removes_work: Final documentation, tasks and work reported as done are removed too.
  is_answered: "{name} (answered)"
  meaning:
    statement: A statement
    permit_to_build: A permit to build
    permit_for_period: A permit for a period
    registration: A registration of what exists
    work_done: An answer to work already done
  name:
    approval: What an approval means
    decision: Answers in the letter
    rules: Checks of the answers
    quick: The one-page form
    work: Work after approval
    documentation: Final documentation
    duties: Tasks
    reported_done: Work reported as done
  help:
    approval: Governs the receipt, deadlines and letters. The first that fits applies. If none does, it is a permit to build that the work must wait for.
    decision: Unless you choose, the decision, acceptance or statement lists numbers, choices and tables.
    rules: Stop the submission when answers do not agree.
    quick: A short version for the most common use. It also works offline.
    work: What the firm can order, and the deadline for documentation.
    documentation: What the firm delivers when the work is finished.
    duties: Requirements that continue after the case has ended.
    reported_done: A notice with these answers closes when it is accepted.
  entry:
    decision: Chosen answers
    work: Orders, deadline and urgent work
    documentation: Your own item
    duties: Your own task
  rule:
    waited: The date is at least a number of days ago
    recent: The date is at most a number of days ago
    at_most: The number is not above a limit
    order: Numbers or dates do not decrease
    within: The second date is at most a number of days after the first
    past: Dates are not in the future
    sum: Numbers add up to a given total
    any_of: At least one of the questions is answered
    equal: The answers are the same
  term:
    limit: Limit
    warns: Is it only a warning, which the firm can confirm?
    means: The approval is
    waits: Must the applicant wait for the answer?
    note: A sentence for the receipt, the case page and the letter
    passed: Applies only if these dates had passed at submission
    states: Answers that the letter lists
    unless: Exception
    orders_unless: Exceptions to what can be ordered
    fields: Answers to check
    total: The question with the total
    days: Number of days
    says: Error message to the firm
    said_at: Show the error at
    when: When does it apply?
    title: Heading
    ask: Questions on the page
    preset: Preset answers
    today: Today's date
    scan: Barcodes
    scan_into: Read “{name}” from a photo that is stored in
    scan_title: Name of the photo for “{name}”
    orders: The firm can order
    documentation_weeks: Weeks from finished work until the documentation is due
    orders_first: Must be ordered before the work starts
    urgent: After urgent work
    after_urgent_work: Is this the case type to submit after urgent work?
    urgent_why: The question that gets the description of the incident
    urgent_answer: Preset answer to “{name}”
    label: Name
    help: Help text
    kind: Attachment type
    required: Must it be delivered?
    on_site: Is it photographed before the trench is backfilled?
    follows: The period starts at
    approval: Approval
    completion: Completion of the work
    counted_from: Or on this date, if it is later
    due_months: Months until the first due date
    due_weeks: Additional weeks
    is_the_work: Is the task done when the work is reported complete?
    every_months: Months between repetitions
    number: A number that the firm must report
    date: The date of the work
    answered: Must also be answered
    delivered_by: The attachment that delivers “{name}”
