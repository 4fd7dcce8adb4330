ansattporten:
  name: Ansattporten
  button: Log in with Ansattporten
  button_words: Use BankID or another electronic ID. Link your account under Security first.
  lead: With Ansattporten you log in with BankID or another electronic ID instead of a password and code.
  terms: We do not store your national identity number. The link is removed when your password is changed.
  manage: View Ansattporten
  link: Link to Ansattporten
  unlink: Remove the link
  since: Linked on {day}
  log_out: Log out of Ansattporten
refusal:
  AnsattportenDenied: The login at Ansattporten was cancelled or not accepted.
  AnsattportenInUse: This electronic ID is linked to another account.
  AnsattportenNotLinked: Ansattporten is not linked to your account yet.
  AnsattportenUnavailable: Ansattporten is not responding right now.
  NoAnsattporten: The utility does not offer Ansattporten.
  NotInRepresentedFirm: You are not a user of the firm that you chose in Ansattporten.
refusal_detail:
  AnsattportenDenied: Try again, or log in another way.
  AnsattportenInUse: Log in to that account and remove the link there first.
  AnsattportenNotLinked: Log in with your email and password, and you will come to the page where you link it.
  AnsattportenUnavailable: Try again shortly, or log in another way.
  NotInRepresentedFirm: Choose the firm with the same organisation number as in the portal, or ask its user administrator to invite you.
