archive:
  title: Archive
  since: Journal entries from {day} onwards are sent to the archive.
  'off': Nothing is sent to the archive until a first day is set.
  attention: Needs attention
  none: Nothing has been refused or has waited long for an answer.
  to_resolve: Not filed in the archive
  queued: Queued {when}
  change_queued: Change queued {when}
  unanswered: The archive has sent no receipt. The portal resends by itself.
  detail: Error message
  resend: Send again
  resend_all: Send all again
  number: Number in the archive
  case_number: Case number in the archive
  filed_by: Filed by hand by {name}
  change: Latest change
  state:
    waiting: Queued
    sent: Awaiting receipt
    refused: Refused
    filed: Filed
  cause:
    unavailable: The portal cannot send to the archive now, and retries by itself. If this lasts, contact the portal's server administrator.
    credentials: Fiks does not accept the portal's certificate or password. Ask the server administrator to correct it, then send again.
    recipient: The archive's account or folder does not exist, or does not accept messages from the portal. Check the settings, then send again.
    too_large: The file is too large to send. Download it and file it by hand.
    rejected: Fiks rejected the message before it reached the archive.
    invalid: The archive does not accept the message's content. Correct the settings or the entry, then send again.
    not_found: The archive cannot find the case or entry that the message refers to.
    server_error: The archive had an internal error. Contact its supplier, then send again.
    folder_failed: The archive could not create the case folder. Check the series, unit and class in the settings, then send again.
    entry_failed: The archive could not create the entry. Check that the case is open in the archive, then send again.
    unreadable_reply: The portal could not read the archive's receipt. Send again to get a new one.
    file_missing: The file is missing or damaged in the portal's storage. Ask the server administrator to restore it from a backup, then send again.
    withdrawn: A virus was found in the file after it was journalled. Remove it from the archive if it is there.
    end_date_removed: The shielding no longer has an end date, but the portal cannot remove the date in the archive. Remove it there.
    changed_after_manual: The entry or its shielding has changed since it was filed by hand. Make the same change in the archive.
    no_receipt: The archive has sent no receipt after three copies. Ask its vendor whether it is receiving, and send again.
  manual:
    title: Filed by hand
    lead: Confirm that you have dealt with the entry in the archive yourself. The portal will not send it again.
    lead_change: The entry is in the archive. Confirm that you have made the latest change there yourself.
    may_arrive: The message may already be on its way. Look for the entry in the archive before you register it, so that it is not filed twice.
    number_help: The case number, optionally with the entry's number. For example 2026/4711-3.
    submit: Confirm
  settings:
    title: Archive settings
    by_folder: The portal writes Fiks Arkiv messages to a folder that the archive reads.
    by_fiks_io: The portal sends Fiks Arkiv messages over Fiks IO.
    since: First day
    since_help: Everything journalled from this day on is sent. Choose a day after what you have filed by hand. An empty field stops the sending.
    recipient: The archive's Fiks IO account
    recipient_help: The account ID from Fiks Protokoll. Needed only when the portal sends over Fiks IO.
    placement: New case folders
    placement_help: Enter the values as the archive has them. Empty fields give the archive's defaults.
    archive_part: Series (arkivdel)
    unit: Administrative unit
    classification_system: Classification system
    class_id: Class
    no_migration: Fiks IO is not meant for migrating large amounts of data. A day long ago sends every entry since then, also from imported cases. Ask the portal's operator for an export of the old cases instead.
    municipalities: Municipalities with their own archive
    municipalities_help: A new case goes to the municipality of its first property. Cases already sent stay with their archive. Clear the fields to remove a municipality.
    municipality: Municipality {number}
    add_municipality: Add a municipality
refusal:
  AlreadyFiled: The entry has already been filed.
  NotQueued: This document is not in the queue for the archive.
  NotSendable: This change cannot be sent. Make it in the archive, then choose “Filed by hand”.
field:
  not_an_archive_number: Enter the number as 2026/4711 or 2026/4711-3.
  not_an_account_id: An account ID has 36 characters, including four hyphens.
  not_in_practice: A practice sends nothing to the archive. Leave the field empty.
  municipality_twice: This municipality is already listed.
ready:
  point:
    archive: Archive
  help:
    archive: Set a first day for the hand-over, and resolve what the archive has refused.
trail:
  kind:
    archive: Archive
  did:
    archive_configured: Archive settings changed
    archive_resent: Sent to the archive again
    archive_all_resent: All unanswered and refused entries sent to the archive again
    archive_filed_by_hand: Filed by hand
    archive_exported: All cases exported
audit:
  fact:
    archive_number: Number in the archive
    archive_account: The archive's account
    archive_part: Series
    archive_unit: Administrative unit
    classification_system: Classification system
    class_id: Class
