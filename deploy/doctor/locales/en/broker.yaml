broker:
  title: Message broker
  invalid_url: AMQP_URI of {process} is not an AMQP URL. Correct it.
  unreachable: RabbitMQ does not answer at {server}. Start it, or correct AMQP_URI.
  rejected: RabbitMQ rejected the login of {process}. Correct the user, password and virtual host in AMQP_URI.
  no_permission: The user {user} lacks the permission "{permission}" on {resource}. Write the site folder again with deploy.images, and restart RabbitMQ.
  not_declared: A queue or an exchange is missing. Run topology.
  cannot_count: The gateway may not count consumers, so it notices a stopped service later. Write the site folder again with deploy.images, restart RabbitMQ, and avoid versions 4.2.6 and 4.3.0.
