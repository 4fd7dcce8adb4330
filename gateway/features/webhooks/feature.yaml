administration:
  - {href: /webhooks, title: webhooks.title, lead: webhooks.lead, group: integrations, position: 190, roles: [administrator]}
help:
  contractor:
    /foretak/webhooks: egne-programmer#webhooks
    /foretak/webhooks/{webhook_id}: egne-programmer#webhooks
  operator:
    /webhooks: egne-systemer#webhooks
    /webhooks/{webhook_id}: egne-systemer#webhooks
