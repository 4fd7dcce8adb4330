email:
  subject: Virus i en fil i sak {number}
  body: |
    Hei!

    Det er funnet virus i en fil i sak {number} ({type}, {place}). Filen ble godtatt i kontrollen da den kom, men er nå kjent som skadelig. Ingen kan åpne den i portalen lenger.

    Har du lastet den ned, må du slette den og si fra til dem som har ansvar for datamaskinene der du jobber.
  action: Åpne saken
