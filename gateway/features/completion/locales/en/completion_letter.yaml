completion_letter:
  title: 'Completion letter: {place}'
  lead: The letter shows that the case is closed, and what we have approved. Give it to the customer.
  being_made: The letter is being made.
  reload: Reload the page
  closed_earlier: The case was closed before we began issuing completion letters. You can make one now.
  order: Make the letter
  not_yet: The letter is issued when the work is reported as completed and we have closed the case.
documents:
  letter:
    completion: Completion letter
trail:
  did:
    completion_letter_ordered: Completion letter ordered
audit:
  fact:
    completed: Reported as completed
