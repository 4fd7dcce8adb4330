case_taken:
  over: "{by} har overtatt saken."
  given: "{by} har gitt saken til {to}."
  to_queue: "{by} har lagt saken tilbake i køen."
