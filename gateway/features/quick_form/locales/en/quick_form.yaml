quick:
  take: Take photo
  retake: Retake photo
  reading: Looking for a barcode …
  read: Read from the barcode. Check that the number is right.
  not_read: Found no barcode with a serial number. Type the number.
  differs: The barcode says {number}. Check the number.
  no_photo: Take at least one photo.
  also: You also declare
  change: Change
  confirm: "{value} is correct"
  found_later: Without coverage, the address or position is enough. We look up the property when the case is sent.
  send: Submit
  wizard: Continue in the full form
  link: "{title} on one page"
  sending: Sending …
  queued: Saved on this phone
  queued_words: The case is not sent yet. It is sent automatically when you have coverage and the portal is open.
  another: Fill in another
  to_start: Go to the start page
  restored: We restored what you entered last time.
  start_over: Start over
  unreachable: We could not connect. Your answers are still here. Try again when you have coverage.
  not_stored: This phone has no room to save the form. Do not close the page before it is sent.
  not_sent: The case was not sent
  bar_queued: will be sent when you have coverage.
  bar_login: will be sent when you have logged in.
  bar_refused: was not sent.
  bar_fix: Correct and send
  bar_sent: has been sent.
  bar_receipt: View the receipt
  bar_close: Close
  several: "The photo has several barcodes: {numbers}. Type the right number."
refusal:
  QuestionsChanged: The form has changed since you opened it. Check the answers, and send it again.
field:
  question_changed: The question has changed. Answer it again.
