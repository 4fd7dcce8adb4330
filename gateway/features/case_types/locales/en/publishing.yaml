field:
  fault_not_yaml: "The text cannot be read as YAML."
  fault_not_a_mapping: A case type must be a mapping of keys to values.
  fault_missing: "The key is missing."
  fault_unknown_key: Unknown key. Check the spelling.
  fault_wrong_value: The value is not valid here.
  fault_unknown_block: "There is no block called {name}."
  fault_unknown_attachment: There is no attachment type called {name}.
  fault_unknown_list: "There is no list called {name}."
  fault_unknown_number: "There is no number called {name}."
  fault_stands_twice: "{name} appears more than once."
  fault_language_missing: "The text is missing in {language}."
  fault_help_missing: "The field has no help text."
  fault_no_earlier_field: "There is no field {field} before this one."
  fault_not_a_decider: "{field} is not a choice field, so nothing can depend on it."
  fault_no_values: Specify which values of {field} this applies to.
  fault_impossible_value: "{field} can never be {value}."
  fault_choices_misplaced: Choice fields must have choices. Other fields cannot have them.
  fault_kind_misplaced: Attachment fields must have an attachment type. Other fields cannot have one.
  fault_limits_misplaced: Limits and units apply only to numbers, and row counts only to tables.
  fault_columns_misplaced: Tables must have columns of simple field types. Other fields cannot have columns.
  fault_column_conditions: "A column cannot depend on other answers."
  fault_refers_misplaced: Case references must specify the stage the case must have reached. Other fields cannot specify one.
  fault_minimum_over_maximum: The minimum is greater than the maximum.
  fault_required_twice: The field cannot be both always required and conditionally required.
  fault_no_property: "The form needs one required property field, or a required reference to a case."
  fault_no_time_zone: The date and time have no time zone.
  fault_closes_before_opens: The case type closes before it opens.
  fault_appeal_halfway: Specify both the appeal period and the appeal body, or neither.
  fault_rule_field: The field {field} does not exist or cannot be used in this rule.
  fault_rule_kind: The rule {kind} has missing or unexpected settings.
  fault_version_reserved: Numbers below {own_from} are reserved for built-in versions.
  fault_version_taken: Version {version} already exists. A published version cannot be changed.
  fault_version_not_newer: "The number must be above {last}."
  fault_quick_unknown_field: "The form has no field named {field}."
  fault_quick_field_type: "The field {field} does not fit on one page. Tables and drawings need the full form."
  fault_quick_hidden: The field {field} is not shown with the preset answers. Change them, or take the field out.
  fault_quick_preset: The preset answer to {field} is not valid. Properties, cases and attachments cannot be preset.
  fault_quick_scan: "The field {field} must have the type text and be listed under ask to be read from a barcode."
  fault_quick_scan_into: "The field {field} must be an attachment that accepts JPEG photos."
  fault_not_utf8: The text has the wrong encoding, so æ, ø and å are damaged. Save the file as UTF-8, and upload it again.
  fault_role_misplaced: This role does not fit this type of answer, or does not exist.
  fault_role_without_work: The answer goes to billing when the case is finished. So the case type must be a notice, or have work that is reported complete.
  fault_role_alone: A reading also needs a question about the meter's number.
  fault_leads_misplaced: Only an option of a single-choice question can lead to a form, and it must be another form.
  fault_unknown_type: The case type {name} does not exist.
  fault_approval_unreachable: This meaning is never used, because an earlier one applies to the same answers.
  fault_approval_waits: The applicant must wait for the answer to an application for a permit, but not for a statement or when the work is done.
  fault_approval_class: A case type of this class cannot have this meaning.
  fault_approval_without_work: The case type has orders or final documentation, but no approval leads to work.
  fault_repeated_key: The key {name} occurs twice at the same level. Is a dash missing before a new field?
  fault_impossible_date: The date or time {name} does not exist.
change:
  field_added: "New field"
  field_removed: Field removed
  field_moved: "Moved to another step"
  type_changed: Answer type changed
  now_required: Now required
  no_longer_required: No longer required
  conditions_changed: Conditions for showing or requiring it changed
  choices_changed: Choices changed
  limits_changed: Other limits or another unit
  words_changed: Wording changed
  rules_changed: Rules between fields changed
  terms_changed: Case type details changed
type_desk:
  not_offered: "Not offered"
  offered: Case types you accept
  offered_help: Firms only see these. Cases in progress are not affected.
  title: "Case types"
  lead: The forms that firms fill in. A new version applies to new cases from the time you choose. Cases in progress keep their version.
  next: "New version"
  version: "Version {version}"
  own: "Own version {edition}"
  shipped: Built-in
  from: Valid from {when}
  old_forms: "Old forms"
  old_forms_label: "Addresses and case types"
  old_forms_help: "One form per line: the last part of its old web address or its name, then the case type code. Links to /skjema/ followed by that address then redirect here."
  save: "Save"
  how: Edit the text, check it and publish when you are ready. Changing the code creates a new case type.
  format: "How to write a case type"
  source: "The case type as YAML"
  source_help: "Leave the “version” line as it is: it is an internal number. Bokmål is enough; Nynorsk and English are optional."
  file: "Or upload a file"
  valid_from: Valid from
  valid_from_help: Leave blank to apply it immediately.
  check: "Check and preview"
  publish: "Publish"
  line: "Line {line}"
  sound: No errors
  not_published: "This will be own version {edition}. It is not published yet."
  changes: "Changes from the current version"
  new_type: This will be a new case type
  no_changes: No changes from the current version.
  where: Location
  what: "Change"
  before: "Before"
  after: "After"
  preview: Form preview
  preview_help: All fields are shown, including those that only appear for certain answers.
  state:
    current: Current
    scheduled: "Scheduled"
    earlier: Previous
  faults:
    one: 1 error
    other: "{count} errors"
  drafts:
    one: 1 draft is in progress. Its author will be notified when they open it.
    other: "{count} drafts are in progress. Their authors will be notified when they open them."
newer:
  heading: "The form has a new version"
  words: You started on an older version. Only the wording has changed, so you can submit the draft as it is.
  must: The questions or rules have changed. Switch to the new version before you submit. All answers that still apply are kept.
  dropped: "These answers are cleared, because the question has changed or been removed:"
  take: Use the new version
timeline:
  renew: Form updated to a new version
reason:
  draft_outdated: The form has a new version. Switch to it first.
refusal:
  DraftOutdated: The form has been updated since you started. Switch to the new version, check your answers and submit again.
  CaseTypeInvalid: "The case type cannot be published."
