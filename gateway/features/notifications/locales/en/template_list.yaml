sent_texts:
  search: "Search names and texts"
  show_all: "Show all messages"
  none: "No messages match “{q}”."
  topics: "Topics"
  topic:
    cases: "Cases"
    orders: "Orders"
    completion: "Documentation and tasks"
    duty: "Duty and incidents"
    publishing: "Publishing"
    firms: "Firms"
    accounts: "Users and login"
    portal: "Downtime and running the portal"
