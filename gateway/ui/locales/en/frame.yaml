portal:
  contractor: Contractor portal
  operator: Operator portal
frame:
  browser: Browser
  too_old: Your browser is out of date, so parts of the portal may not look or work as they should. Use a recent version of Chrome, Edge, Firefox or Safari.
  skip: Skip to main content
  menu: Menu
  main_menu: Main menu
  about: About the portal
  contact_and_about: Contact and about the portal
  back: Back
  language: Language
  newer: A new version of the portal is available. Your draft has been saved.
  reload: Reload
contact:
  title: Contact us
  none: Contact details are not available right now.
  purpose:
    portal_help: Help with the portal
    case_help: Questions about a case
    emergency: Emergency
    firm_registration: Firm registration
    invoice: Invoices and fees
    project: The project
idle:
  warning: You will be logged out in less than a minute due to inactivity.
  go_on: Continue
list:
  searched_for: No cases match your search. Showing results for “{found}”.
  found_in_message: "From a message:"
  found_in: "From the form:"
  search_all: "Search all cases"
  search: Search
  more: Next page
  first: First page
  pages: More pages
  show_content: Show the content
  and: ' and '
answer:
  'yes': 'Yes'
  'no': 'No'
form:
  error_prefix: 'Error:'
  confirm_questions: Yes, continue anyway
  questions: Read this before you continue
  unsent_texts: "You wrote:"
  choose: Choose
  optional: (optional)
  characters_left: 'Characters left: {number}'
  characters_over: 'Characters over the limit: {number}'
  saved_now: "Currently saved: {text}"
  empty_now: The field is now empty.
  copy: Copy
  copied: Copied
error:
  status: Error {status}
  again: Try again
  front: Go to the home page
  emergency: 'In an emergency, call:'
  reference: "Quote this reference if you contact us: {id}"
  advice:
    '404': The address may be incorrect, or you may not have access to this page.
    '403': Log in with an account that has access, or contact us.
    '413': Choose a smaller file, or split it into several files.
    '429': Wait a moment and try again.
    '500': We have been alerted. Your saved work is safe.
    '503': Your saved work is safe. Wait a few seconds and try again.
    '504': It is safe to try again. Nothing will be sent twice.
    other: Go back and try again. Contact us if that does not help.
  outage: The portal is unavailable. Try again in a few minutes.
