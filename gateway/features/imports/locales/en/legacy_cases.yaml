legacy:
  title: Cases from the earlier system
  lead: Bring along the cases you have. They keep their numbers, and each firm sees its own.
  status: So far
  unread: Being read
  stopped: To be mended
  ready: Ready to be brought over
  done: Brought over
  missing:
    one: "{count} case is marked as brought over but does not exist. Tell whoever runs the portal."
    other: "{count} cases are marked as brought over but do not exist. Tell whoever runs the portal."
  running: The cases are being brought over now. You can leave the page, and everybody can use the portal meanwhile.
  pause: Pause
  go:
    one: Bring over {count} case
    other: Bring over {count} cases
  look_again: See how far it has come
  quietly: Nobody is notified of cases that are brought over.
  every_row: See all rows
  staged: "{new} new rows, {changed} changed and {unchanged} as before."
  without_number: "These lines have no case number and were left out:"
  words: What does this mean?
  words_lead: Choose once, and it holds for all cases with the same word.
  choose: Choose
  explain: Save
  rows:
    one: ({count} case)
    other: ({count} cases)
  problems: Mend this
  problems_lead: Mend it here, or in the file and upload that again.
  keeps_out: Must be mended
  better: Better mended
  firms: Firms that are not in the portal
  firms_lead: Their cases can be brought over all the same. A firm sees them as soon as it is approved.
  of_firm: "{rows} cases, {open} open"
  file_title: Upload a file
  how: "Upload an Excel or CSV file with these columns in any order. Case number, type, status, received and organisation number are needed. There may be as many cases as you like. Dates are read day first: 01/03/24 is 1 March 2024."
  file: File with cases
  take_in: Read the file
  discard: Discard the rows
  discard_words: Rows that were not brought over are removed. Cases that were brought over stay.
  rows_title: Rows of the file
  search: Search by case number
  line: Line {line}
  other_line: "Line {line}: {said}"
  empty: empty
  no_rows: No rows
  mend: Save
  state:
    unread: Being read
    stopped: To be mended
    ready: Ready
    done: Brought over
  problem:
    missing: is missing
    word_unknown: unknown word
    status_of_another_type: cannot be used for this type of case
    date_invalid: is no date
    date_ahead: lies ahead
    ended_before_received: is before the case was received
    orgnr_invalid: is no valid organisation number
    property_invalid: is no valid cadastral number
    property_ambiguous: can mean two different properties. Write it as 4601-164/123, and check the other columns
    kommunenr_invalid: is not a four-digit municipality number
    shortened: is too long and will be shortened
    national_id: holds a national identity number
    repeated: stands twice in the file, with different content
    number_taken: is used by another case in the portal
    orgnr_missing: is missing, so no firm sees the case
    property_missing: is missing, so the case has no property
    changed_here: was changed in the portal, so the file does not change it
  column:
    number: Case number
    type: Case type
    status: Status
    title: Title
    received: Received
    ended: Ended
    orgnr: Organisation number
    firm: Firm
    kommunenr: Municipality number
    gnr: Cadastral unit
    bnr: Title number
    fnr: Lease number
    snr: Section number
    address: Address
    client: Client
    caseworker: Caseworker
    description: Description
    designer: Designer (organisation number)
    builder: Builder (organisation number)
administration:
  legacy: Bring along the cases you have.
timeline:
  bring_over: Brought over from the earlier system
refusal:
  UnreadableLegacyFile: The file cannot be read as a table of cases.
  LegacyRowNotFound: We find no row with that case number.
refusal_detail:
  UnreadableLegacyFile: Save the table as an Excel workbook (.xlsx) or as CSV, and try again.
trail:
  did:
    legacy_row_mended: Mended a case of the earlier system
    legacy_word_explained: Explained a word of the earlier system
    legacy_cases_brought_over: Began or paused bringing over old cases
    legacy_rows_discarded: Discarded rows of the earlier system
    legacy_cases_brought: Cases were brought from the earlier system
