sent_message:
  colleague_mentioned: Mentioned in an internal note
trail:
  did:
    colleagues_mentioned: Colleague mentioned in a note
field:
  mention_ambiguous: "The name after @ matches several colleagues: {names}. Write the full name."
workbench:
  side: "Facts, messages and history"
  present: "Also viewing this case: {names}"
  finished: "Done with {number}. Status: {status}."
  this_is_next: "This is the next case."
  back_to: "Back to {number}"
  to_list: "To the case list"
  on_property: "Other cases on the property ({count})"
  none_on_property: "No other case has the same cadastral number."
  older: "Older cases"
  search_property: "Search for all cases on {property}"
  all_actions: "Actions"
  and_next: "{action} and go to next"
  go_next: "Go to next"
  letter: "The letter as proposed"
  letter_unavailable: "The letter cannot be shown right now. This is the text of the proposal."
  mention_help: "Type @ and a name to notify a colleague."
  colleagues: "Colleagues"
  notified: "Notification to {names}"
  distance: "{metres} m from the property"
  noted_status: "Notice accepted"
  noted: "The notice has been accepted."
  noted_for_firm: "The notice has been accepted. Check that you have the permits you need before you start."
  noted_order_first: "The notice has been accepted. Before you start, order: {work}."
  edit_decision: "Edit the decision first"
  add_document: "The applicant asks for a document. Choose “Add a document”, and add it as outgoing. Then you can close the case."
  decide_dispensation: "The notice applies for an exemption. Answer that in a decision."
  accept_or_take: "If everything is in order, accept the notice. Otherwise, take the case and ask for more information."
  more_actions: More actions
  manage: Assignment, firms and access
