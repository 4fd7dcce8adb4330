email:
  subject: New document in case {number}
  body: |
    Hello,

    {utility} has added a document to case {number} ({type}, {place}). You can read it in the portal.
  action: Read the document
