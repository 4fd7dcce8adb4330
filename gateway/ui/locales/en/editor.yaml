# The buttons of the editor.
editor:
  tools: Formatting
  heading: Heading
  subheading: Subheading
  strong: Bold
  em: Italic
  bullets: Bulleted list
  numbers: Numbered list
  link: Link
  address: Address
  set_link: Insert link
  picture: Picture
  which_picture: Choose a picture to insert.
  no_pictures: Add pictures under “Pictures and attachments” first.
  freeze: Downtime
  freeze_stands: Planned downtime is shown here and updated automatically.
  undo: Undo
  redo: Redo
