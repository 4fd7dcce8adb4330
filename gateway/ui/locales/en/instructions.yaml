# What to do about a missing answer in a case form, by field type.
instruction:
  text: Enter an answer.
  long_text: Enter an answer.
  number: Enter a number.
  date: Select a date.
  choice: Select one of the options.
  choices: Tick at least one option.
  yes_no: Select yes or no.
  email: Enter an e-mail address.
  mobile: Enter an eight-digit mobile number.
  orgnr: Enter a nine-digit organisation number.
  case: Enter the case number.
  properties: Enter the address or the cadastral number.
  rows: Fill in at least one row.
  line: Draw the line on the map, or enter its coordinates.
  area: Draw the area on the map, or enter its coordinates.
  attachment: Attach a file.
