help:
  operator:
    /bilder/{shown_on}: nyheter
    /filer/{document_id}: nyheter
    /vedlegg/{shown_on}: nyheter
