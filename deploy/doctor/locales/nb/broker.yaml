broker:
  title: Meldingskø
  invalid_url: AMQP_URI for {process} er ikke en AMQP-adresse. Rett den.
  unreachable: RabbitMQ svarer ikke på {server}. Start serveren, eller rett AMQP_URI.
  rejected: RabbitMQ avviste innloggingen til {process}. Rett bruker, passord og virtuell vert i AMQP_URI.
  no_permission: Brukeren {user} mangler rettigheten {permission} på {resource}. Skriv oppsettsmappen på nytt med deploy.images, og start RabbitMQ på nytt.
  not_declared: En kø eller en exchange mangler. Kjør topology.
  cannot_count: Gatewayen får ikke telle konsumenter, så den merker en stoppet tjeneste senere. Skriv oppsettsmappen på nytt med deploy.images, start RabbitMQ på nytt, og unngå versjon 4.2.6 og 4.3.0.
