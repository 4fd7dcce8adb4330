email:
  subject: En telefon på vakt har sperret SMS fra portalen
  body: |
    Hei!

    Telefonen til {name} har sperret SMS fra portalen, for eksempel med svaret STOP. Den blir fortsatt ringt, men kan gå glipp av SMS om hendelser og koder for innlogging.

    Send START på SMS fra den telefonen til {phone}. Du får en påminnelse hver dag til det er gjort.
  action: Se vaktplanen
