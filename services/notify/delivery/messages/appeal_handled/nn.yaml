email:
  subject: "Klaga i sak {number}"
  body: |
    Hei!

    Klaga i sak {number} ({type}, {place}): {step}

    {reason}
  action: Opne saka
