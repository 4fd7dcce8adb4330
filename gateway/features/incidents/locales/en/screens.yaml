screens:
  title: Screens for the duty board
  lead: A screen on the wall shows the duty board with nobody logged in on it.
  made: The screen is ready
  open_there: Open this address on the screen. We show it only now.
  address: The board's address
  sound: Let the browser on the screen play sound by itself. Otherwise somebody must press the page once.
  in_use: Screens in use
  made_on: Made {day}
  seen: Fetched the board {when}
  never_seen: Has not fetched the board yet
  end: End
  end_named: End {name}
  name: Where is the screen?
  name_help: For example The duty room.
  secret: Whoever has the address sees the open incidents and who is on call, and nothing else. Do not hang the screen where others can see it. End it when it is not in use.
  make: Make an address for a screen
refusal:
  ScreenNotFound: This screen has been ended.
refusal_detail:
  ScreenNotFound: Make a new address on the page Screens for the duty board.
trail:
  did:
    screen_made: Screen for the duty board made
    screen_ended: Screen for the duty board ended
