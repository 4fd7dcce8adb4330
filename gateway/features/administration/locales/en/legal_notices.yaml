legal:
  title: Privacy and accessibility
  lead: What you enter here is shown to everyone on these pages.
  accessibility_url: Link to the accessibility declaration
  accessibility_help: You create the declaration at uustatus.no.
  declaration: Read our accessibility declaration
  controller: Data controller
  controller_help: The name and address of the municipality or company.
  officer: Data protection officer
  officer_email: Email of the data protection officer
  processors: Data processors
  processors_help: List the suppliers of hosting, SMS and calls, email and file storage. Save to get more rows. Empty a row to remove it.
  processor: Processor {number}
  name: Name
  purpose: Task
  country: Country
  unavailable: The data controller, data protection officer and processors cannot be loaded now. Try again shortly.
ready:
  point:
    privacy: Privacy
    accessibility: Accessibility declaration
  help:
    privacy: Enter the data controller, the data protection officer's email and at least one processor.
    accessibility: Create the declaration at uustatus.no, and enter its link.
trail:
  did:
    legal_notices_set: Changed the privacy and accessibility pages
