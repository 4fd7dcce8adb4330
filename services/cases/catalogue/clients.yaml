# The roles of the fields that identify a case's client: the business or owner for whom the firm applies. A form uses one
# of the two sets. This file is not part of a case type's version.

# A business that will hold the permit itself.
- kind: business
  name: business_name
  orgnr: business_orgnr
  contact: business_contact
  email: business_email

# The client of the work (tiltakshaver), who may be a private person.
- kind: owner_kind
  name: owner_name
  orgnr: owner_orgnr
  contact: owner_contact
  address: owner_address
  email: owner_email
  mobile: owner_mobile
