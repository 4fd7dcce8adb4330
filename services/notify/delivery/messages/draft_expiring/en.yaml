email:
  subject: "Your draft is deleted {day}"
  body: |
    Hello,

    Nobody has written in the draft ({type}, {place}) for more than two months. It is deleted {day}.

    To keep it, open it and save something. It is then kept for another 90 days.
  action: Open the draft
