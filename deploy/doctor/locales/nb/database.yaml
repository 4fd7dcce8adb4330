database:
  title: Databaser
  invalid_url: DATABASE_URL for {service} er ikke en PostgreSQL-adresse. Rett den.
  unreachable: PostgreSQL svarer ikke på {server}. Start serveren, eller rett DATABASE_URL.
  rejected: "PostgreSQL avviste {service}: {reason}. Rett DATABASE_URL eller passordet til rollen."
  not_durable: PostgreSQL kjører med {parameter} slått av, så data kan gå tapt ved strømbrudd. Slå det på.
  read_only: Databasen til {service} er skrivebeskyttet. La DATABASE_URL peke på primærserveren.
  too_privileged: Rollen til {service} kan endre skjemaet. Bruk driftsrollen i DATABASE_URL, ikke eieren.
  no_privilege: Rollen til {service} kan ikke lese eller skrive {tables}. Gi den SELECT, INSERT, UPDATE og DELETE.
  not_migrated: Skjemaet til {service} passer ikke til denne versjonen. Kjør migrate-{service}.
