package io.ottla.broker.testing;

/** Controls one broker, together with the controller of its node. */
public interface BrokerControl {
    /**
     * Ends the broker as a crash would: connections break, its ports refuse new ones, and it hands nothing over. Does
     * nothing if it is stopped.
     */
    void kill();

    /**
     * Cuts the broker off from clients and other nodes. It runs on and its ports stay open, but no request or answer
     * passes. The others notice this only by their timeouts.
     *
     * @throws IllegalStateException when it is stopped
     */
    void isolate();

    /** Brings a killed, stopped or isolated broker back, with its data. Waits until its replicas are in sync. */
    void restore();
}
