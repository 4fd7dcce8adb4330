email:
  subject: "Eieren har en innsigelse i sak {number}"
  body: |
    Hei!

    Eieren har sendt en innsigelse i sak {number} ({type}, {place}).
  action: Åpne saken
