package io.ottla.controller.image;

import java.util.Arrays;
import java.util.Optional;

/** The limits that a client quota can set, with the names that clients and records use. */
public enum ClientQuotaKey {
    /** Bytes per second in Produce requests. */
    PRODUCER_BYTE_RATE("producer_byte_rate", Values.WHOLE_LONG, false),
    /** Bytes per second in Fetch responses. */
    CONSUMER_BYTE_RATE("consumer_byte_rate", Values.WHOLE_LONG, false),
    /** The time that requests take, in percent of one thread. */
    REQUEST_PERCENTAGE("request_percentage", Values.ANY, false),
    /** Partitions created or deleted per second. */
    CONTROLLER_MUTATION_RATE("controller_mutation_rate", Values.ANY, false),
    /** New connections per second. The only limit for IP addresses. */
    CONNECTION_CREATION_RATE("connection_creation_rate", Values.WHOLE_INT, true);

    /** The largest fraction that is ignored when a whole number is required. */
    private static final double WHOLE_TOLERANCE = 1e-6;

    private final String text;
    private final Values values;
    private final boolean ofAddresses;

    ClientQuotaKey(String text, Values values, boolean ofAddresses) {
        this.text = text;
        this.values = values;
        this.ofAddresses = ofAddresses;
    }

    /** The kinds of numbers that a limit may be. All limits must be positive. */
    private enum Values {
        ANY,
        WHOLE_INT,
        WHOLE_LONG
    }

    /**
     * Finds a key by its name; empty when there is none.
     *
     * @param ofAddresses true for a quota key of IP addresses, false for one of users and client ids
     */
    public static Optional<ClientQuotaKey> find(String text, boolean ofAddresses) {
        return Arrays.stream(values())
                .filter(key -> key.text.equals(text) && key.ofAddresses == ofAddresses)
                .findFirst();
    }

    public String text() {
        return text;
    }

    /** The highest limit that the key allows. */
    public double limitMax() {
        return switch (values) {
            case ANY -> Double.MAX_VALUE;
            case WHOLE_INT -> Integer.MAX_VALUE;
            case WHOLE_LONG -> (double) Long.MAX_VALUE;
        };
    }

    /** Checks {@code limit}. Returns Kafka's error message; empty when the key allows the limit. */
    public Optional<String> refusalOf(double limit) {
        if (!Double.isFinite(limit)) {
            return Optional.of("The quota " + text + " cannot be " + limit);
        }
        if (limit <= 0) {
            return Optional.of("Quota " + text + " must be greater than 0");
        }
        return switch (values) {
            case ANY -> Optional.empty();
            case WHOLE_INT -> refusalOfWhole(limit, "an INT");
            case WHOLE_LONG -> refusalOfWhole(limit, "a LONG");
        };
    }

    private Optional<String> refusalOfWhole(double limit, String type) {
        if (limit > limitMax()) {
            return Optional.of("Proposed value for " + text + " is too large for " + type + ".");
        }
        return limit % 1.0 > WHOLE_TOLERANCE ? Optional.of(text + " cannot be a fractional value.") : Optional.empty();
    }
}
