picking:
  checklist: Review checklist
  checklist_help: Tick what is not in order. Each tick becomes an item in the letter.
  other_items: More standard texts
  conditions: Pick standard conditions
  assumptions: Pick standard assumptions
  reasons: Pick standard texts
  legal_bases: Pick legal bases
  ask_about: Mark as deficient
  drop: Leave this item out of the letter
  enclose: Enclose files
  enclosures: Files that go with the letter
  addition_help: The applicant is notified and gets an updated letter. If you add items, the reply deadline becomes at least {weeks} weeks from today.
  send_addition: Send the addition
items:
  enclosure: Enclosure
decision:
  legal_basis: Legal basis
  legal_basis_help: The rules that the decision rests on. Printed in the letter, and required for a refusal.
action:
  add_to_letter: Add to the deficiency letter
timeline:
  add_to_letter: Deficiency letter extended
trail:
  did:
    letter_extended: Deficiency letter extended
field:
  legal_basis_required: A refusal must name the rules that it rests on.
  nothing_added: Add at least one item or file.
  too_many_items: A deficiency letter can have at most {most} open items.
  unknown_point: The checklist for this case has no point {name}.
