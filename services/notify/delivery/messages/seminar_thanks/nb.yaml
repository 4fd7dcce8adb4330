email:
  subject: "Takk for oppmøtet: {title}"
  body: |
    Hei!

    {note}

    På siden til fagdagen kan dere si hva dere syntes. Presentasjoner og bilder som vi legger ut, finner dere også der.
  action: Se fagdagen og gi tilbakemelding
