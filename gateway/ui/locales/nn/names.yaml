# What is wrong with a name.
field:
  name_link: Skriv namnet utan nettadresse.
