# What is wrong with a name.
field:
  name_link: Write the name without a web address.
