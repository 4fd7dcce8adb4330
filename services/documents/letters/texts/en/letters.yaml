common:
  number: Case number
  date: Date
  type: Case type
  client: On behalf of
  place: Property
  title: Project
  handled_by: Case officer
  copy: Copy
  orgnr: "Org. no. {orgnr}"
  attention: "Attn. {name}"
  page: Page
  of: of
  greeting: Yours sincerely
  unsigned: This letter has been approved electronically and therefore carries no signature.
  questions: Questions about the case
  not_sent: Preview, not sent
  quote: "Please quote case number {number}."
receipt:
  filename: Receipt
  title: Receipt for your case
  received: "We received the case on {received}. It is registered with case number {number}."
  expected: "We expect to answer by {day}. If something is missing we will tell you, and the time we wait for your answer is added."
  not_permission: This receipt is not a permit. Work may not start before you have had an answer to the case.
  next_heading: What happens now?
  next: The case goes to a case officer. You will be told by SMS and e-mail when something happens, and you can follow the case and send more documents in the contractor portal at any time.
  next_zone: "The case goes to {zone}, which is responsible for the area. You will be told by SMS and e-mail when something happens, and you can follow the case and send more documents in the contractor portal at any time."
  summary_heading: What you sent us
  field: Field
  value: Answer
deficiency:
  filename: Request for information
  title: We need more before we can handle the case
  intro.one: "We have gone through the case. Before we can go on, we need your answer to the point below."
  intro.other: "We have gone through the case. Before we can go on, we need your answers to the points below."
  due: "Please answer {deadline}"
  minor: The processing time stands still while we wait, and goes on when we have your answer.
  major: What is missing is so essential that the processing time does not start before we have everything.
  items_heading: What is missing
  number: No.
  what: What we need
  about: "About: {what}"
  file: "{name} (document {number} of the case)"
  marked: "The place is marked on page {page} of the document. Open the point in the contractor portal to see it."
  how_heading: How to answer
  how: Open the case in the contractor portal and answer each point with a file or an explanation, preferably all at once. If you need more time, tell us before the deadline.
  silence: If we have no answer by the deadline, the case may be closed without being decided. You would then have to send it in again.
  code:
    missing_document: Missing document
    replace_document: Document to be replaced
    correct_field: Information to be corrected
    clarify: Something to be explained
    fee: Fee
    other: Other
interim:
  filename: "Interim answer"
  title: "Interim answer"
  why: "We received the case on {received}. It has not been decided within a month, because we have more cases in hand than we can manage (Public Administration Act, section 11 a)."
  expected: "You will have an answer by {day}."
  open: "We handle the case as soon as we can and tell you when it is decided."
  nothing: "There is nothing for you to do now. If we need more from you, we get in touch."
decision:
  filename: Decision
  title:
    approved: "Decision: the case is approved"
    approved_with_conditions: "Decision: the case is approved with conditions"
    refused: "Decision: refusal"
    dismissed: "Decision: the case is dismissed"
  outcome:
    approved: We have considered the case and approve it.
    approved_with_conditions: We have considered the case and approve it on the conditions below.
    refused: We have considered the case and refuse it.
    dismissed: We dismiss the case. This means that we have not considered its substance.
  corrected_title: "{title} (corrected)"
  corrected: "This letter replaces the decision letter of {day}. Corrected: {what}"
  client: "The decision concerns {client}. {firm} applied on behalf of {client}."
  reasons_heading: Reasons
  conditions_heading: Conditions
  conditions_note: The conditions are part of the decision. If they are not met, the approval does not apply.
  appeal_heading: You may appeal against the decision
  appeal_limit: The time limit for an appeal is {weeks} weeks from the day you receive this letter (Public Administration Act, section 29).
  appeal_until: "The limit counted from the date of the letter: {deadline}."
  appeal_stands: "The time limit for an appeal is the same as in the first letter: {deadline}."
  appeal_how: The appeal shall be in writing and is sent to us in the contractor portal. State which decision you appeal against, what you want changed, and why (Public Administration Act, section 32).
  appeal_who: If we do not change the decision, we pass the appeal on to the appeal body, which decides it.
  appeal_to: "If we do not change the decision, we pass the appeal on to the appeal body, which decides it. Appeal body: {body}."
  appeal_rights: You have the right to see the documents of the case (Public Administration Act, sections 18 and 19), and may ask that the decision is not carried out before the appeal has been decided (section 42). We will gladly guide you.
appeal:
  filename: Appeal passed on
  title: An appeal for you to decide
  recipient: The appeal body
  view_heading: Our assessment
  text_heading: The appeal
  received: "{firm} appealed on {day}."
  enclosed: "The decision of {day} and the other documents of the case are enclosed."
statement:
  filename: Preliminary statement
  title: Preliminary statement
  intro: You have asked for a preliminary statement. This is our answer.
  text_heading: Statement
  conditions_heading: Assumptions
  conditions_note: The statement holds only as long as these assumptions do.
  nature: The statement is for guidance. It is not a decision, cannot be appealed against, and does not replace an application or a plumber's notice.
closing:
  filename: "Closing"
  title: "The case has been closed unanswered"
  outcome: "We have closed the case because the deficiency letter was not followed up."
  asked: "We asked for information on {asked}, to be answered {due}. We have sent a reminder and a notice that the case might be closed, but have not had an answer to everything."
  reason_heading: "Reasons"
  next_heading: "What you can do"
  next: "If the work is to be considered, you must send a new application in the contractor portal. On the page of the case you can make a new application based on this one: the answers follow, attachments must be uploaded again."
  nature: "We have not considered the substance of the case."
firm_decision:
  filename: "Decision about the firm"
  next: "What now?"
  questions: "If you have a question, contact us. The contact points are at the foot of every page of the portal."
  title:
    approved: "The firm is approved"
    rejected: "The firm is not approved"
    suspended: "The firm may not send anything in"
    lifted: "The firm may send in again"
  outcome:
    approved: "{firm} is approved and may send in cases."
    rejected: "{firm} is not approved."
    suspended: "{firm} may not send in cases now."
    lifted: "{firm} may send in cases again."
  words:
    approved: "Remark"
    rejected: "Reason"
    suspended: "Reason"
    lifted: "Remark"
  then:
    approved: "Log in to the portal, choose a case type and send it in. The firm's administrator can invite colleagues and document qualifications."
    rejected: "You may register the firm again when what we point out has been put right. Nothing you have written in drafts has been sent in."
    suspended: "You can still log in, follow your cases and write drafts. We go on handling the cases we have received."
    lifted: "Drafts you have can be sent in now."
contents:
  title: "Documents of case {number}"
  number: "No."
  name: "Document"
  date: "Date"
  page: "Page"
  shielded: "SHIELDED: {basis}"
  untitled: "Shielded document"
  omitted: "left out"
  apart: "separate file"
