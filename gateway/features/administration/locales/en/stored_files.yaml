stored_files:
  title: Files
  lead: File storage is checked against the case documents every night. Each file is reread at least every {nights} nights.
  compared: Last checked {when}
  never: Not checked yet
  none: No files are missing or damaged.
  restore: Some files must be restored from the backup
  restore_words: Restore the files to storage. They are checked again the next night, and intact files are removed from this list.
  document: Document
  fault: Problem
  since: Found
  kind:
    missing: Missing
    damaged: Damaged
  unsent:
    one: 1 other file has the same problem. It has been uploaded but not submitted.
    other: "{count} other files have the same problem. They have been uploaded but not submitted."
  unclaimed:
    one: 1 stored file does not belong to any document. It will be deleted 30 days after it was found.
    other: "{count} stored files do not belong to any document. They will be deleted 30 days after they were found."
  to_move:
    one: 1 file ({size}) still needs moving to the new storage.
    other: "{count} files ({size}) still need moving to the new storage."
  moved: All files have been moved to the new storage.
