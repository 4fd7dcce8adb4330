seminar:
  when: "{day} kl. {starts}–{ends}"
