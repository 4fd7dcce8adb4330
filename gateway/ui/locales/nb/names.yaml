# Validation errors for names.
field:
  name_link: Skriv navnet uten nettadresse.
