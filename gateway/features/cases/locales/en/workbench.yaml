sent_message:
  colleague_mentioned: Mentioned in an internal note
trail:
  did:
    colleagues_mentioned: Colleague mentioned in a note
field:
  mention_ambiguous: "The name after @ matches several colleagues: {names}. Write the full name."
