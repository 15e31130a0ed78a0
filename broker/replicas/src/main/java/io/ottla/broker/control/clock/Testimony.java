package io.ottla.broker.control.clock;

import java.util.List;

/**
 * The result of asking the other brokers for their clocks. A broker that answers without a time, as Kafka does, is in
 * none of the three components.
 *
 * @param offsetsMs each told time minus the steady time of this machine
 * @param silent the number of running brokers that gave no answer in time
 * @param fenced the number of registered brokers that were not asked, since they are down
 */
public record Testimony(List<Long> offsetsMs, int silent, int fenced) {
    static final Testimony NOBODY = new Testimony(List.of(), 0, 0);

    /** True if no running broker can tell its time. */
    boolean isAlone() {
        return offsetsMs.isEmpty() && silent == 0;
    }
}
