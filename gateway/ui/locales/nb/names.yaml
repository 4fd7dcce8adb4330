# What is wrong with a name.
field:
  name_link: Skriv navnet uten nettadresse.
