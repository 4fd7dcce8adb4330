email:
  subject: Your draft will be deleted on {day}
  body: |
    Hello,

    Your draft ({type}, {place}) has not been edited for more than two months. It will be deleted on {day}.

    To keep it for another 90 days, open it and save a change.
  action: Open the draft
