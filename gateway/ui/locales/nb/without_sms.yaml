field:
  no_sms: Denne portalen sender ikke SMS.
without_sms:
  front:
    step:
      answer: Mangler noe, får dere beskjed på e-post, og svarer rett i saken.
  login:
    code_may_come: Skriv koden fra autentiseringsappen din.
    code_help: Seks siffer.
  register:
    lead: Fyll ut skjemaet og bekreft e-postadressen, så behandler {utility} søknaden.
    then_words: Du bekrefter e-postadressen, og {utility} svarer på e-post. Første gang du logger inn, setter du opp en autentiseringsapp.
    prove: Bekreft e-postadressen
    done: E-postadressen er bekreftet
    waiting: Søknaden ligger nå hos {utility}. Du får svar på e-post.
  security:
    held: Autentiseringsappen din er ny
  subscription:
    lead: Få e-post når vannet stenges eller må kokes der du bor. Det er gratis.
    recipient: E-post
  notice_desk:
    asked: "De har fått e-post. Ring dem hvis det haster:"
