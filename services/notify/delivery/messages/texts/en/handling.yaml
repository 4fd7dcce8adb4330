case_taken:
  over: "{by} has taken over the case."
  given: "{by} has given the case to {to}."
  to_queue: "{by} has put the case back in the queue."
