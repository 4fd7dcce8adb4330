party_answer:
  accepted: har sagt ja til å vere med på
  declined: har sagt nei til å vere med på
