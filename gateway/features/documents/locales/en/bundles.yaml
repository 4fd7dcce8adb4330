bundle:
  mark: SHIELDED
  untitled: Shielded document
  omitted: Documents left out
  omitted_lead: These documents are shielded and were left out. Each line has the number, date, title and legal basis.
  zip_without: ZIP without shielded
  pdf_without: One PDF without shielded
  without_help: Shielded documents are left out and listed with their legal basis. Internal documents that are not shielded are included.
  with_shielded: Download with shielded documents
  with_help: For internal use only. Shielded documents are marked SHIELDED in the file name, in the table of contents and on each page of the combined PDF.
