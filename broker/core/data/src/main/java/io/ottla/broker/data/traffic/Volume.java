package io.ottla.broker.data.traffic;

/** An amount of traffic. */
public record Volume(long records, long bytes) {
    public static final Volume NONE = new Volume(0, 0);

    public Volume plus(Volume other) {
        return new Volume(records + other.records, bytes + other.bytes);
    }

    /** Subtracts, but not below zero. */
    public Volume minus(Volume other) {
        return new Volume(Math.max(0, records - other.records), Math.max(0, bytes - other.bytes));
    }

    public Volume times(double factor) {
        return new Volume(Math.round(records * factor), Math.round(bytes * factor));
    }
}
