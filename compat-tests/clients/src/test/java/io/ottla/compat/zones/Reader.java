package io.ottla.compat.zones;

/** A running consumer that reads partition 0 of its topic from the start. */
interface Reader {
    /** The offset after the records that the consumer has got. */
    long nextOffset();

    /** The errors that the consumer has reported. */
    String errors();

    void stop();
}
