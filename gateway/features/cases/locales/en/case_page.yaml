case_page:
  about: About the case
  reference: 'Your ref.: {reference}'
  call_us: Call us
  call_customer: Call customer
  write: Write to us
  answer_question: Read and reply
  read_items: Read what is missing
  conditions: Conditions and reasons
  photos: Photos
  older_photos: Older photos
  earlier_documents: Receipts and more
  earlier_events: Earlier events
  from_us: From us
  letter:
    decision: Decision letter (PDF)
    statement: Statement (PDF)
    acceptance: Reply to the notice (PDF)
    closing: Closing letter (PDF)
    completion: Completion letter (PDF)
  more: "More actions"
