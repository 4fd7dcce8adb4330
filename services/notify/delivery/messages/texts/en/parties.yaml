party_answer:
  accepted: has agreed to take part in
  declined: has declined to take part in
