seminar:
  when: "{day} at {starts}–{ends}"
