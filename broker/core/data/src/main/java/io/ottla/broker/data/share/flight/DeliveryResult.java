package io.ottla.broker.data.share.flight;

/** The ways in which the delivery of a record ends. */
public enum DeliveryResult {
    ACCEPTED,
    /** The attempt has failed, and the record gets another. */
    RETRIED,
    REJECTED,
    /** The last attempt has failed. */
    EXHAUSTED
}
