# The text editor's buttons.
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
  picture: Image
  which_picture: Choose an image to insert.
  no_pictures: Add images under “Images and attachments” first.
  freeze: Freeze
  freeze_stands: Planned freezes are shown here and updated automatically.
  undo: Undo
  redo: Redo
