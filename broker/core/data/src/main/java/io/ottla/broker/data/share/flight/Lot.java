package io.ottla.broker.data.share.flight;

/**
 * Records that went into flight together. If they fail again and again, they are delivered in ever smaller parts of the
 * lot. Lots are compared by identity, and grow only in the {@link Selection} that makes them.
 */
final class Lot {
    private long size;

    Lot(long size) {
        this.size = size;
    }

    long size() {
        return size;
    }

    void grow(long records) {
        size += records;
    }
}
