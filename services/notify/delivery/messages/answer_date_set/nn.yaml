email:
  subject: "Ny svarfrist i sak {number}"
  body: |
    Hei!

    De kan svare på mangelbrevet i sak {number} ({type}, {place}) {due}. {reason}

    Saka ventar på svaret dykkar.
  action: Svar på mangelbrevet
