issue_state:
  new: Takk for at du meldte fra. Vi ser på feilen.
  known: Takk for at du meldte fra. Vi kjenner til feilen og arbeider med den.
  mended: Feilen du meldte, er rettet. Takk for at du sa fra.
  no_fault: Vi har sett på det du meldte, og portalen virker som den skal.
