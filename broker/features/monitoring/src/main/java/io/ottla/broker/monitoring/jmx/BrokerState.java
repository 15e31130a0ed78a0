package io.ottla.broker.monitoring.jmx;

/** The stages of a broker's life, with the numbers by which Kafka shows them. */
public enum BrokerState {
    STARTING(1),
    /** Registered, but not open to clients yet. */
    RECOVERY(2),
    RUNNING(3),
    SHUTTING_DOWN(7);

    private final byte number;

    BrokerState(int number) {
        this.number = (byte) number;
    }

    byte number() {
        return number;
    }
}
