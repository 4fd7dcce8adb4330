party_answer:
  accepted: har sagt ja til å være med på
  declined: har sagt nei til å være med på
