email:
  subject: "Førespurnaden om å ta over sak {number} er avslutta"
  body: |
    Hei!

    Førespurnaden frå {name} om å ta over sak {number} {settled}.

    {said}
  action: Sjå førespurnadene
