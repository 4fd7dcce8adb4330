sms: "Førespurnaden om meir tid i sak {number} {settled}. {deadline} {link}"
email:
  subject: "Førespurnaden om meir tid i sak {number}"
  body: |
    Hei!

    Førespurnaden om meir tid i sak {number} ({type}, {place}) {settled}. {deadline}

    {reason}
  action: Opne saka
