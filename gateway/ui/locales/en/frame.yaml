portal:
  contractor: Contractor portal
  operator: Operator portal
frame:
  browser: The browser
  too_old: Your browser is too old for the portal, so some things may look wrong or not work. Use a new version of Chrome, Edge, Firefox or Safari.
  skip: Skip to the content
  menu: Menu
  main_menu: Main menu
  about: About the portal
  back: Back
  language: Language
  newer: A new version of the portal is ready. What you have written in a draft is saved.
  reload: Reload
contact:
  title: Contact us
  none: The contact points are not available right now.
  purpose:
    portal_help: Help with the portal
    case_help: Questions about a case
    emergency: Emergency
    firm_registration: Firm registration
    invoice: Invoices and fees
    project: The project
idle:
  warning: You will be logged out in less than a minute, because nobody has used the page.
  go_on: Continue
list:
  searched_for: "No case matches what you typed. These match “{found}”."
  found_in: "From the form:"
  search_all: "Search all cases"
  search: Search
  more: Next page
  first: First page
  pages: More pages
  and: ' and '
answer:
  'yes': 'Yes'
  'no': 'No'
form:
  error_prefix: 'Error:'
  choose: Choose
  optional: (optional)
  characters_left: 'Characters left: {number}'
  characters_over: 'Characters over the limit: {number}'
  saved_now: 'Saved now: {text}'
  empty_now: The field is empty now.
error:
  status: Error {status}
  again: Try again
  front: To the front page
  emergency: 'In an emergency, call:'
  reference: 'State this reference if you contact us: {id}'
  advice:
    '404': The address may be misspelt, or you do not have access to what is here.
    '403': Log in as somebody with access, or contact us.
    '413': Choose a smaller file, or split the content.
    '429': Wait a little and try again.
    '500': We have been alerted. What you have saved is safe.
    '503': What you have saved is safe. Wait a few seconds and try again.
    '504': It is safe to try again. Nothing is sent twice.
    other: Go back and try again. Contact us if that does not help.
