email:
  subject: "Ny svarfrist i sak {number}"
  body: |
    Hei!

    Dere kan svare på mangelbrevet i sak {number} ({type}, {place}) {due}. {reason}

    Saken venter på svaret deres.
  action: Svar på mangelbrevet
