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
  new_picture: "New picture"
  file: "Choose a file, or drop it into the text"
  picture_help: "The alternative text says what the picture shows, for those who cannot see it. “Photo” is the person who took or made it."
  insert_picture: "Insert the picture"
  uploading: "Uploading and checking the picture …"
  upload_failed: "The picture was not uploaded. Check your connection and try again."
  freeze: Freeze
  freeze_stands: Planned freezes are shown here and updated automatically.
  undo: Undo
  redo: Redo
