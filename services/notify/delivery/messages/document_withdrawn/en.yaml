email:
  subject: Virus in a file in case {number}
  body: |
    Hello,

    A virus has been found in a file in case {number} ({type}, {place}). The file passed our checks when it was uploaded, but is now known to be harmful. It can no longer be opened in the portal.

    If you have downloaded it, delete it and tell your IT support.
  action: Open the case
