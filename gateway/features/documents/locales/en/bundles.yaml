bundle:
  mark: RESTRICTED
  replaced: REPLACED
  untitled: Restricted document
  omitted: Omitted documents
  omitted_lead: These documents are restricted and have been omitted. Each line shows the number, date, title and legal basis.
  zip_without: ZIP without restricted documents
  pdf_without: Single PDF without restricted documents
  without_help: Restricted documents are omitted and listed with their legal basis. Internal documents that are not restricted are included.
  with_shielded: Download with restricted documents
  with_help: For internal use only. Restricted documents are marked RESTRICTED in the file name, in the table of contents and on each page of the combined PDF.
