screens:
  title: Incident board screens
  lead: A wall screen shows the incident board without anyone logging in.
  made: The screen is ready
  open_there: Open this link on the screen. It will not be shown again.
  address: Board link
  sound: Allow the screen's browser to play sound automatically. Otherwise someone must click the page once.
  in_use: Screens in use
  made_on: Created {day}
  seen: Last loaded the board {when}
  never_seen: Has not loaded the board yet
  end: Deactivate
  end_named: Deactivate {name}
  name: Where is the screen?
  name_help: For example, Duty room.
  secret: Anyone with the link can see open incidents and who is on call, but nothing else. Do not put the screen where others can see it. Deactivate it when it is no longer in use.
  make: Create screen link
refusal:
  ScreenNotFound: This screen has been deactivated.
refusal_detail:
  ScreenNotFound: Create a new link on the Incident board screens page.
trail:
  did:
    screen_made: Incident board screen created
    screen_ended: Incident board screen deactivated
