# Pictures and attachments on published pages.
public_files:
  title: Images and attachments
  back: Back to the text
  add_picture: Add an image
  add_attachment: Add an attachment
  change: Edit text
  save: Save
  file_picture: Image
  file_attachment: File (PDF)
  alt: Alternative text
  alt_help: Describe the image for people who cannot see it.
  caption: Caption
  name: Attachment name
  credit: Photo by
  credit_help: Who took or created the image.
  remove: Remove file
  remove_words: The file will be deleted, including from any published page.
  by: "Photo: {name}"
  attachments: Attachments
