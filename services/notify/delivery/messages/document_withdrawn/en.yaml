email:
  subject: Virus in a file in case {number}
  body: |
    Hello,

    A virus has been found in a file in case {number} ({type}, {place}). The file was accepted when it arrived, but is now known to be harmful. Nobody can open it in the portal any more.

    If you have downloaded it, delete it and tell those who look after the computers where you work.
  action: Open the case
