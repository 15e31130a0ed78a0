package io.ottla.broker.data.partition;

/** The values of {@code ottla.compression.check}: which compressed batches are unpacked to check their records. */
public enum CompressionCheck {
    /**
     * The first batches of each connection and a few later ones. All batches of a connection that has sent a bad one. A
     * bad batch that is missed can make consumers skip the records of other producers.
     */
    SAMPLE,
    /** Every batch, as in Kafka. This is the default. */
    ALL
}
