email:
  subject: "You were mentioned in case {number}"
  body: |
    Hello,

    {by} mentioned you in an internal note in case {number} ({type}, {place}). The firm cannot see the note.
  action: Read the note
