meters:
  title: Water meters
  lead: Import the meters, and collect the swaps for billing.
  in_register: "Meters in use in the register: {number}."
  import: Import meters
  how: One row for each meter, with its number and its address or gnr. and bnr. Meters that are not in the file remain.
  unexported: "New lines for billing: {number}"
  once: Each swap goes into one file. The file can be downloaded again.
  export: Create a file
  file: File
  lines: Lines
  no_files: No files have been created yet.
  suggested: Taken from the meter register. Check it against the meter.
  outcome:
    new: New
    changed: Changed
    unchanged: Unchanged
    refused: Refused
  column:
    number: Meter number
    address: Address
    house: House number
    letter: House letter
    kommunenr: Municipality number
    gnr: Gnr. or cadastral number
    bnr: Bnr.
    reading: Reading
    read_on: Date of the reading
    removed_on: Date of removal
field:
  meter_unknown: The register does not have meter {value} at this address. Check the number.
  reading_too_low: "{value} is below the previous reading. Check the figure."
  meter_number_rounded: The spreadsheet has rounded the number. Format the column as text, and export it again.
  meter_number_invalid: Enter a meter number with digits, at most 40 characters.
  meter_place_missing: Enter an address, or both gnr. and bnr. as numbers.
  meter_date_invalid: "Enter the date like this: 31.12.2025."
refusal:
  TooManyMeterLookups: The firm has looked up too many meters in the past day. Read the number from the meter.
api_keys:
  scope:
    meters_manage: Import meters and collect meter swaps
modules:
  name:
    meters: Meter register
  about:
    meters: Meters in from a file, and meter swaps out for billing.
