case_taken:
  over: "{by} har overteke saka."
  given: "{by} har gitt saka til {to}."
  to_queue: "{by} har lagt saka tilbake i køen."
