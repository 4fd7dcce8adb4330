# Pictures and attachments of what the utility publishes.
public_files:
  title: Pictures and attachments
  back: Back to the text
  add_picture: Add a picture
  add_attachment: Add an attachment
  change: Change the text
  save: Save
  file_picture: Picture
  file_attachment: File (PDF)
  alt: Alternative text
  alt_help: What the picture shows, for those who do not see it.
  caption: Caption
  name: Name of the attachment
  credit: Photo by
  credit_help: Who took or made the picture.
  remove: Remove the file
  remove_words: The file is erased, also from a page that is published.
  by: "Photo: {name}"
  attachments: Attachments
