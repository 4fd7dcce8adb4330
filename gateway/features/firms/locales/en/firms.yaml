# Firm search and selection, and the text that tells private individuals where to go instead.
private:
  heading: Are you a private individual?
  words: The portal is for firms. Forms for private individuals are available from {utility}.
  forms: Forms for private individuals
find:
  open_for: Open the contractor portal for {firm}
front:
  opens: The portal opens for submissions {when}.
enrol:
  since: Two-factor login has been required since {day}.
firm:
  status:
    merged: Merged
acting:
  login_for: You are logging in for {firm} at {utility}.
  switch: Switch firm
  switch_words: You are currently acting for {now}. Do you want to act for {firm} at {utility} instead?
  nobody: no one
  act_for: Switch to {firm}
  stay: Do not switch
  not_in: You are not a user at {firm}.
  ask_admin: Ask the firm's user administrator to add you.
timeline:
  firm_merged: The firm merged with another
  firm_renamed: The firm changed its name
refusal:
  SameFirm: A firm cannot be merged into itself.
firms:
  new_name: New name
  new_name_words: The firm keeps its old name until you approve the new one.
  take_name: Approve name
  refuse_name: Reject name
  new_professions: New trades
  new_professions_words: The firm keeps its current trades until you approve the new ones.
  take_professions: Approve trades
  refuse_professions: Reject trades
  search: 'Search all firms: name or organisation number'
  only_warned: Only show firms with register warnings
  contact: Email for questions about the firm
  branch_of: Branch of {name}
  similar: May be the same firm
  similar_words: Compare before you decide.
  alike:
    name: Similar name
    address: Same address
    main_unit: Same main unit
  merged_into: Go to the firm that took over
  suspend: Suspend firm
  suspend_words: The firm can still log in and view cases, but cannot submit. It gets the reason by email.
  lift: Lift suspension
  lift_words: The firm can submit again and is notified by email.
  merge: Merge with another firm
  merge_words: Users, permissions and open cases move from {firm} to the firm you choose. This cannot be undone.
  merge_into: Firm to keep
