issue_state:
  new: Takk for at du melde frå. Vi ser på feilen.
  known: Takk for at du melde frå. Vi kjenner til feilen og arbeider med han.
  mended: Feilen du melde, er retta. Takk for at du sa frå.
  no_fault: Vi har sett på det du melde, og portalen verkar som han skal.
