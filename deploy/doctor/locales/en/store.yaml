store:
  title: File store
  invalid_address: OBJECT_STORE is not valid. Write folder:/path or s3://ACCESS:SECRET@host/bucket?region=NAME.
  no_folder: The folder {store} cannot be opened. Mount it with write access, or correct OBJECT_STORE.
  denied: "{store} denied access ({code}). Correct the key in OBJECT_STORE, or let it list, read, write and delete."
  full: "{store} is full ({code}). Raise the quota or free space for OBJECT_STORE."
  no_bucket: The bucket {store} does not exist ({code}). Correct OBJECT_STORE, or start the portal to create it; on AWS that needs a region.
  wrong_region: "{store} rejected the region ({code}). Add ?region=NAME to OBJECT_STORE."
  other_region: The bucket {store} is in {actual}, but OBJECT_STORE means {configured}. Add ?region={actual}, or move the files to a bucket in {configured}.
  certificate: The TLS connection to {store} failed ({code}). Renew the certificate, or correct the host in OBJECT_STORE.
  unavailable: "{store} gives no usable answer ({code}). Start the server, or correct the host and region in OBJECT_STORE."
  altered: "{store} did not return the file that was just written. Point OBJECT_STORE to another store."
  not_durable: The bundled S3 server can lose the newest files in a power cut. Move them with OBJECT_STORE=folder:/data/objects then own.
