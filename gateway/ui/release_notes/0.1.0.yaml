day: 2026-12-24
title:
  nb: Se hvordan portalen virker
  nn: Sjå korleis portalen verkar
  en: Check the portal's status
text:
  nb: |
    - **Meld en feil** står nederst på hver side, hvis vannverket tar imot feilmeldinger i portalen. Skjemaet vet hvilken side du kom fra, og du kan legge ved et skjermbilde.
    - **Status** viser hva som virker akkurat nå, når portalen skal være nede, og hvilke feil vi kjenner til.
    - **Nytt i portalen** er denne siden. Vi sier fra når det er kommet noe siden sist.
  nn: |
    - **Meld ein feil** står nedst på kvar side, om vassverket tek imot feilmeldingar i portalen. Skjemaet veit kva side du kom frå, og du kan leggje ved eit skjermbilete.
    - **Status** viser kva som verkar akkurat no, når portalen skal vere nede, og kva feil vi kjenner til.
    - **Nytt i portalen** er denne sida. Vi seier frå når det er kome noko sidan sist.
  en: |
    - **Report a problem** is at the bottom of every page, if the utility takes problem reports in the portal. The form records which page you came from, and you can attach a screenshot.
    - **Status** shows what is working, planned freezes and known issues.
    - **What's new** is this page. We let you know when there are updates you have not seen.
