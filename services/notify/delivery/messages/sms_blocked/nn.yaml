email:
  subject: Ein telefon på vakt har sperra SMS frå portalen
  body: |
    Hei!

    Telefonen til {name} har sperra SMS frå portalen, til dømes med svaret STOP. Han blir framleis ringd, men kan gå glipp av SMS om hendingar og kodar for innlogging.

    Send START på SMS frå den telefonen til {phone}. Du får ei påminning kvar dag til det er gjort.
  action: Sjå vaktplanen
