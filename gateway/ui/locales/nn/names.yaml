# Validation errors for names.
field:
  name_link: Skriv namnet utan nettadresse.
