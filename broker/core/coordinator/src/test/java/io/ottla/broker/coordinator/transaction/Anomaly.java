package io.ottla.broker.coordinator.transaction;

/** Events that transactions must survive. A simulation counts them, so that its test can assert that they occurred. */
enum Anomaly {
    /** A record arrives after its client was told that the transaction has ended. */
    LATE_PRODUCE,
    /** An EndTxn request arrives from a producer whose epoch is out of date. */
    ZOMBIE_END,
    /** A request to add a partition arrives while the producer's last transaction is being completed. */
    ADD_DURING_COMPLETION,
    /** A marker arrives for a completed transaction or a fenced producer. */
    LATE_MARKER
}
