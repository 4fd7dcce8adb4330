broker:
  title: Meldingskø
  invalid_url: AMQP_URI for {process} er ikkje ei AMQP-adresse. Rett henne.
  unreachable: RabbitMQ svarer ikkje på {server}. Start serveren, eller rett AMQP_URI.
  rejected: RabbitMQ avviste innlogginga til {process}. Rett brukar, passord og virtuell vert i AMQP_URI.
  no_permission: Brukaren {user} manglar retten {permission} på {resource}. Skriv oppsettsmappa på nytt med deploy.images, og start RabbitMQ på nytt.
  not_declared: Ein kø eller ein exchange manglar. Køyr topology.
  cannot_count: Gatewayen får ikkje telje konsumentar, så han merkar ei stoppa teneste seinare. Skriv oppsettsmappa på nytt med deploy.images, start RabbitMQ på nytt, og unngå versjon 4.2.6 og 4.3.0.
