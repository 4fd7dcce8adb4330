"""Prometheus metrics of the inspector process."""

from prometheus_client import Counter, Gauge, Histogram

INSPECTED = Counter("documents_inspected", "Files inspected, by outcome", ["outcome"])
INSPECTION_SECONDS = Histogram(
    "document_inspection_seconds",
    "Time from claim to verdict",
    buckets=(0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300),
)
INTERRUPTED = Counter("document_inspections_interrupted", "Tries that gave no verdict", ["reason"])
SCANNER_ANSWERS = Gauge("virus_scanner_answers", "1 while the virus scanner can be asked")
SIGNATURES_BUILT = Gauge(
    "virus_signatures_timestamp_seconds", "When the scanner's signatures were built; 0 if unknown"
)
LOOKED_AT_AGAIN = Counter(
    "documents_looked_at_again", "Contents asked about again with new signatures", ["outcome"]
)
LETTERS = Counter("letters_issued", "Letters written into a journal", ["letter"])
IN_QUARANTINE = Gauge("documents_in_quarantine", "Files waiting for a verdict")
LETTERS_WAITING = Gauge("letters_waiting", "Letters ordered and not yet written")
STORE_FAULTS = Gauge(
    "documents_store_faults", "Stored files missing, damaged or of no document", ["fault"]
)
LAST_BACKUP = Gauge("last_backup_timestamp_seconds", "When everything was last saved; 0 for never")
FILES_TO_MOVE = Gauge("documents_files_to_move", "Files left in the store that is being emptied")
