dialogue:
  by_mail: Came by e-mail
  title: Messages
  older: See older messages
  older_title: Older messages
  away: The messages cannot be fetched right now. Reload the page in a moment.
  none:
    contractor: No messages yet. If you wonder about something, write to the caseworker here.
    operator: No messages yet.
  utility: The utility
  new: New
  file: Attachment
  read_by: Read by
  unread:
    one: '{count} unread message'
    other: '{count} unread messages'
  kind_label: What kind of message?
  kind:
    question: Question
    answer: Answer
    notice: For information
    internal_note: Internal note
  internal_help: Shown to staff only. Without attachments.
  write:
    contractor: Write to the utility
    operator: Write to the firm
  help: To answer a deficiency letter, answer under the letter itself. Messages can be sent while submission is closed, too.
  files: Attachments
  send: Send message
field:
  not_in_notes: An internal note cannot have attachments.
sent_message:
  reply_partly_taken: Answer to an e-mail partly put on the case
  reply_taken: Answer to an e-mail put on the case
trail:
  did:
    mail_answered: Answer by e-mail received
    mail_answer_settled: Answer by e-mail handled
    file_mailed: File received by e-mail
