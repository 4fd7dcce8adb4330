# Validation errors for names.
field:
  name_link: Enter the name without a web address.
