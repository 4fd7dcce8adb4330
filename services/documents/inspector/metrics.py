"""Prometheus metrics of the inspector process."""

from prometheus_client import Counter, Gauge, Histogram

INSPECTED = Counter("documents_inspected", "Files inspected, by outcome", ["outcome"])
INSPECTION_SECONDS = Histogram(
    "document_inspection_seconds",
    "Time from claim to verdict",
    buckets=(0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300),
)
INTERRUPTED = Counter(
    "document_inspections_interrupted", "Inspections without a verdict", ["reason"]
)
SCANNER_AVAILABLE = Gauge("virus_scanner_answers", "1 while the virus scanner is available")
SIGNATURES_BUILT = Gauge(
    "virus_signatures_timestamp_seconds", "When the scanner's signatures were built; 0 if unknown"
)
RESCANNED = Counter(
    "documents_looked_at_again", "Files rescanned with new virus signatures", ["outcome"]
)
LETTERS = Counter("letters_issued", "Letters entered in a journal", ["letter"])
IN_QUARANTINE = Gauge("documents_in_quarantine", "Files waiting for a verdict")
LETTERS_WAITING = Gauge("letters_waiting", "Letters queued for rendering")
STORE_FAULTS = Gauge(
    "documents_store_faults", "Stored files that are missing, damaged or orphaned", ["fault"]
)
LAST_BACKUP = Gauge("last_backup_timestamp_seconds", "Time of the latest backup; 0 if none")
FILES_TO_MOVE = Gauge("documents_files_to_move", "Files left to migrate from the old store")
HANDOVERS = Gauge("archive_handovers", "Journal entries that the archive has not filed", ["state"])
HANDOVER_AGE = Gauge(
    "archive_handover_oldest_seconds", "Time since the oldest unfiled entry was queued", ["state"]
)
