# Firms: found, chosen, and where private persons go instead.
private:
  heading: Are you a private person?
  words: The portal is for firms. You find the forms for private persons at {utility}.
  forms: Forms for private persons
find:
  open_for: Open the contractor portal for {firm}
front:
  opens: The portal opens for submissions {when}.
enrol:
  since: Since {day} everybody logs in in two steps.
firm:
  status:
    merged: Merged
acting:
  login_for: You are logging in for {firm} at {utility}.
  switch: Change firm
  switch_words: You now act for {now}. Do you want to act for {firm} at {utility} instead?
  nobody: nobody
  act_for: Change to {firm}
  stay: Stay where I am
  not_in: You are not a user of {firm}.
  ask_admin: Ask a user administrator of the firm to add you.
timeline:
  firm_merged: The firm merged with another
  firm_renamed: The firm changed its name
refusal:
  SameFirm: A firm cannot be merged into itself.
firms:
  new_name: New name
  new_name_words: The firm keeps the old name until you have accepted the new one.
  take_name: Accept the name
  refuse_name: Refuse the name
  new_professions: New professions
  new_professions_words: The firm keeps the professions it has until you have accepted the new ones.
  take_professions: Accept the professions
  refuse_professions: Refuse the professions
  search: 'Search all firms: name or organisation number'
  only_warned: Show only firms the register warns about
  contact: E-mail for questions about the firm
  branch_of: Branch of {name}
  similar: May be the same firm
  similar_words: Compare before you decide.
  alike:
    name: Similar name
    address: Same address
    main_unit: Same main unit
  merged_into: Go to the firm that took over
  suspend: Stop from sending in
  suspend_words: The firm can still log in and read. It gets the reason by e-mail.
  lift: Lift the stop
  lift_words: The firm may send in again and is told by e-mail.
  merge: Merge with another firm
  merge_words: Users, rights and running cases move from {firm} to the firm you choose. This cannot be undone.
  merge_into: The firm that goes on
