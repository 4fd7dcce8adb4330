seminar:
  when: "{day}, {starts}–{ends}"
