package io.ottla.compat.scripts;

import java.util.List;

/** A client in {@link ExchangeTest}. Its topics have one partition, and its methods fail by throwing. */
interface Peer {

    /** The client's name in the matrix. */
    String title();

    String version();

    /**
     * Sends the records as one batch.
     *
     * @param codec a value of Kafka's {@code compression.type}
     */
    void writeBatch(String topic, String codec, List<TextRecord> records) throws Exception;

    /** Returns the first {@code count} records. */
    List<TextRecord> read(String topic, int count);

    /** A record whose key and value have no tabs or line ends. A writer ignores the offset. */
    record TextRecord(long offset, String key, String value) {}
}
