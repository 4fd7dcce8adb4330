database:
  title: Databasar
  invalid_url: DATABASE_URL for {service} er ikkje ei PostgreSQL-adresse. Rett henne.
  unreachable: PostgreSQL svarar ikkje på {server}. Start serveren, eller rett DATABASE_URL.
  rejected: "PostgreSQL avviste {service}: {reason}. Rett DATABASE_URL eller passordet til rolla."
  not_durable: PostgreSQL køyrer med {parameter} slått av, så data kan gå tapt ved straumbrot. Slå det på.
  read_only: Databasen til {service} er skriveverna. La DATABASE_URL peike på primærserveren.
  too_privileged: Rolla til {service} kan endre skjemaet. Bruk driftsrolla i DATABASE_URL, ikkje eigaren.
  no_privilege: Rolla til {service} kan ikkje lese eller skrive {tables}. Gi henne SELECT, INSERT, UPDATE og DELETE.
  not_migrated: Skjemaet til {service} passar ikkje til denne versjonen. Køyr migrate-{service}.
