package io.ottla.broker.provision.plan;

/**
 * A reason why a declared resource is not made.
 *
 * @param place where the resource is declared
 * @param mayPass true if a later attempt may succeed by itself, as when more brokers have started
 */
public record Problem(String place, String text, boolean mayPass) {
    static Problem lasting(String place, String text) {
        return new Problem(place, text, false);
    }

    @Override
    public String toString() {
        return place + ": " + text;
    }
}
