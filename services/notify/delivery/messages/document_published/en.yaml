email:
  subject: New document in case {number}
  body: |
    Hello,

    {utility} has put a document in case {number} ({type}, {place}). You can read it in the portal.
  action: Read the document
