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
  set_link: Insert the link
  picture: Picture
  which_picture: Choose the picture to put into the text.
  no_pictures: Add pictures under “Pictures and attachments” first.
  freeze: Downtime
  freeze_stands: The planned downtime stands here, always up to date.
  undo: Undo
  redo: Redo
