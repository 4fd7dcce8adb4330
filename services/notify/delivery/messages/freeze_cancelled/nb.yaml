email:
  subject: Nedetiden i Entreprenørportalen er avlyst
  body: |
    Hei!

    Nedetiden vi har skrevet om, fra {starts} til {ends}, blir det ikke noe av. Frister som var flyttet, er tilbake der de var.
  action: Åpne portalen
