typed:
  back: Det du skrev sist, er hentet fram igjen.
  left: Dette skrev du, men det ble ikke sendt. Kopier det hvis du trenger det.
  unsure: Dette sendte du, men nettet falt ut før vi fikk svart. Se om det står på siden før du sender det på nytt.
  discard: Forkast
  offline: Uten nett. Det du skriver, er tatt vare på her.
  waiting: Skjemaet sendes når nettet er tilbake. La siden stå åpen.
  signed_out: Du er logget ut.
