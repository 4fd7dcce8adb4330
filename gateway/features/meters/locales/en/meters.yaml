meters:
  title: Water meters
  lead: Import the meters, and collect the swaps for billing.
  in_register: "Meters in use in the register: {number}."
  import: Import meters
  how: One row for each meter, with its number and its address or gnr. and bnr. Meters that are not in the file remain.
  as_of: Date of the export
  as_of_help: Empty means today. An older file does not override a newer one.
  unexported: "New lines for billing: {number}"
  once: Each swap goes into one file. The file can be downloaded again.
  export: Create a file
  file: File
  lines: Lines
  no_files: No files have been created yet.
  suggested: Taken from the meter register. Check it against the meter.
  several: Meters at this address. Choose the one that you replace.
  download: Download the register
  query: Meter number, address or cadastral number
  search: Search
  no_hits: No meter matches the search.
  meter: Meter {number}
  place: Place
  state: Status
  in_use: In use
  removed: Removed {day}
  conflict: Conflicting entries
  conflict_help: "Fix the error where it is: on the case, or in the billing system before the next import. You can also save the right place and removal as a correction, which takes the meter off the list."
  history: History
  recorded: Recorded
  source: Case or action
  withdraw: Delete this entry
  withdraw_for_good: Yes, delete permanently
  correct: Correct the meter
  correct_help: A correction counts until billing sends a changed row, so correct it there too.
  cadastral_number: Cadastral number
  seen_on: Read or seen in use on
  save_correction: Save the correction
  first_only: The list has only the first {number} rows. Correct them, and try again.
  removals: "Meters that are marked as removed: {number}"
  waiting: To check
  problem: What to check
  subject: Case or meter
  missing: Missing
  not_exported: Not in any file
  repeats: The same meter as in {number}
  repeat_released: The job repeated another, which was later undone or corrected. Save if this one is to be billed.
  doubted: The firm has confirmed a number or a reading that looks wrong. Check the details, and save.
  two_readings: Has a line, but another reading was given at the return
  line_remains_valid: The job already has a line for billing. It remains valid until you save another reading.
  for_programs: For programs
  number_missing: The new meter's number is missing
  number_missing_help: Send it when the meter is fitted. We need it to bill the customer correctly.
  confirm_reading: Confirm the last reading
  confirm_reading_help: The notice may have been sent before the work. Enter what the old meter showed when it was removed, so that the customer is billed correctly.
  early_reading: The reading may be from before the work, and is not confirmed. Check it, and save.
  other_reading: When the meter was returned, {value} was given as its last reading. That differs from the one on the case. Save the right one.
  send_reading: Send the reading
  send_number: Send the number
  line_missing: Billing lacks this job
  line_missing_help: Fill in what is missing, and the job enters the next file and the meter register.
  correct_work: Correct a meter number or reading
  correct_work_help: If the job has a line for billing, it is reversed and replaced. Any completion letter is written again.
  save_work: Save
  dismiss: Not for billing
  disagreement:
    place: A case or a correction has the meter at another place than the register.
    in_use: The meter is reported as removed, but billing has it in use.
    removed: The meter is reported as in use, but billing has it as removed.
    reading: The case and billing have different final readings.
    unknown: Billing does not have this meter at the place. It may have been removed, or a number may be wrong.
  fact:
    imported: Imported
    corrected: Corrected
    fitted: Reported as fitted
    removed: Reported as removed
  work:
    old_meter_number: Number of the old meter
    old_meter_reading: Last reading (m³)
    new_meter_number: Number of the new meter
    new_meter_reading: Reading when fitted (m³)
    done_on: Day of the work
  line:
    swap: Replacement
    fitting: New meter
    removal: Removal
    fee_stop: Fee stop
    reversal: REVERSE an earlier line
  billing:
    kind: Line
    case_number: Case number
    done_on: Done on
    kommunenr: Municipality
    gnr: Gnr.
    bnr: Bnr.
    fnr: Lease
    snr: Section
    address: Address
    old_number: Old meter
    old_reading: Last reading
    new_number: New meter
    new_reading: Reading when fitted
    size: Size
    use: The meter is for
    stops_fees: Stop the fees
    swap_id: Line id
    reverses: Reverses line
  outcome:
    new: New
    changed: Changed
    unchanged: Unchanged
    earlier: Earlier row for the same meter
    ignored: Ignored
    refused: Refused
  column:
    number: Meter number
    address: Address
    house: House number
    letter: House letter
    flat: Flat number
    fnr: Lease number
    snr: Section number
    kommunenr: Municipality number
    gnr: Gnr. or cadastral number
    bnr: Bnr.
    reading: Reading
    read_on: Date of the reading
    removed_on: Date of removal
    unit: Unit
    status: Status
field:
  meter_unknown: The register does not have meter {value} at this address. Check the number.
  reading_too_low: "{value} is below the previous reading. Check the figure."
  reading_too_high: "{value} is unusually high for this meter. Give cubic metres, without the red digits."
  reading_not_new: "{value} is a lot for a new meter. Check that it is not the reading of the old one."
  done_before_reading: The old meter has been read after this day. Check the date and the year.
  meter_on_first_property: The case has several properties, but the meter is registered and billed at the first, {value}. Check that the meter is there.
  reading_unchecked: You have tried several readings for this meter, so we will check {value} after submission. Read it once more.
  meter_in_use: Meter {value} is already in use according to the register. Check the number.
  meter_number_unclear: "\"{value}\" does not look like one meter number. Give one number, and report each meter separately."
  meter_unit_unknown: "\"{value}\" is not cubic metres. Convert the reading, or leave the column out if it is not about the reading."
  meter_reading_zero: The register has another reading, so 0 counts as not read.
  meter_exists: The register already has a meter at this address. If {value} replaces it, report a swap.
  meter_reading_negative: A reading cannot be negative.
  meter_house_missing: The address has no clear house number. Correct it, or give gnr. and bnr.
  meter_columns_differ: Differs from the address or the cadastral number in the same row.
  meter_municipality: Municipality {number} is not in your zones. After a merger, the gnr. may be new too.
  meter_date_ahead: The date is in the future.
  meter_status_unknown: “{value}” does not say whether the meter is in use. Write “Active” or “Removed”.
  meter_numbers_several: The cell has several numbers. Give each meter a row.
  meter_plot_invalid: "\"{value}\" is not a cadastral number such as 164/123. The spreadsheet may have turned it into a date."
  meter_job_repeated: The same old or new meter has already gone to billing from {value}. Correct the number if this is another job. Save it unchanged only if it needs another line.
  meter_date_early: The date is long before the case came in. Check the year.
  meter_removed_before_read: The meter was read more than a year after it was removed.
  meter_twice: The same meter is at different places, on lines {lines}.
  meter_was_removed: A case, a correction or a newer file says that the meter was removed on {day}.
  meter_used_later: A case, a correction or a newer file says that the meter is in use.
  meter_moved_later: A correction or a later entry has the meter at {place}.
  meter_read_later: The register has a corrected or later reading, or the final reading of a case.
  meter_number_rounded: The spreadsheet has rounded the number. Format the column as text, and export it again.
  meter_number_invalid: Enter a meter number with digits, at most 40 characters.
  meter_place_missing: Enter an address, or both gnr. and bnr. as numbers.
  meter_date_invalid: "Enter the date like this: 31.12.2025."
timeline:
  report_meter_work: Meter number or reading added or corrected
  confirm_meter_work: The meter details are checked
  dismiss_meter_job: The meter job is not for billing
refusal:
  TooManyMeterLookups: The firm has looked up too many meters in the past day. Read the number from the meter.
  MeterNotFound: The register does not have this meter or entry.
api_keys:
  scope:
    meters_manage: Import, read and correct meters, and fetch meter swaps
modules:
  name:
    meters: Meter register
  about:
    meters: Meters in from a file, and meter swaps out for billing.
