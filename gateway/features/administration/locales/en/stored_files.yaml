stored_files:
  title: Files
  lead: Every night the file store is compared with the documents of the cases. Each file is read again at least every {nights} nights.
  compared: Last compared {when}
  never: Not compared yet
  none: No file is missing or damaged.
  restore: Some files must be restored from the backup
  restore_words: Put the files back in the store. They are read again the next night, and those that are whole leave the list.
  document: Document
  fault: Fault
  since: Found
  kind:
    missing: Missing
    damaged: Damaged
  unsent:
    one: 1 more file has such a fault. It is uploaded, but not sent.
    other: '{count} more files have such a fault. They are uploaded, but not sent.'
  unclaimed:
    one: 1 file in the store belongs to no document. It is erased 30 days after it was found.
    other: '{count} files in the store belong to no document. They are erased 30 days after they were found.'
  to_move:
    one: 1 file ({size}) is still to be moved to the new store.
    other: '{count} files ({size}) are still to be moved to the new store.'
  moved: All files have been moved to the new store.
