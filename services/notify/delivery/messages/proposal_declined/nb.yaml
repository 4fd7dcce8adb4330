email:
  subject: Forslaget i sak {number} er sendt tilbake
  body: |
    Hei!

    {by} har sendt tilbake forslaget til vedtak i sak {number} ({type}, {place}):

    {reason}

    Teksten din ligger klar i saken, så du kan rette den og foreslå på nytt.
  action: Åpne saken
