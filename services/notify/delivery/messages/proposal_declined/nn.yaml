email:
  subject: Forslaget i sak {number} er sendt tilbake
  body: |
    Hei!

    {by} har sendt tilbake forslaget til vedtak i sak {number} ({type}, {place}):

    {reason}

    Teksten din ligg klar i saka, så du kan rette han og foreslå på nytt.
  action: Opne saka
