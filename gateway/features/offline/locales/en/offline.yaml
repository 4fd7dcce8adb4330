offline:
  title: No connection
  words: You have no signal, or the portal is down. The page loads when the connection is back. Photos and text on the phone are safe.
  jobs: Cases on this phone
  jobs_words: This list also opens without a signal. Photos you take are sent when you are online.
  none: Your firm has no open cases or drafts.
  saved: This page was saved on the phone
  as_message: Sent as a message on the case
  photo_message: Photo from the site, taken {when}.
  lose: Something you made on this device has not been sent yet. Logging out deletes it. Log out anyway?
  install: Install as an app
  visits: Appointments
  search: Search by address, customer or number
