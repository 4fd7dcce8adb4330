case_taken:
  over: "{by} has taken over the case."
  given: "{by} has assigned the case to {to}."
  to_queue: "{by} has returned the case to the queue."
