# What is wrong with a name.
field:
  name_link: Enter the name without a web address.
