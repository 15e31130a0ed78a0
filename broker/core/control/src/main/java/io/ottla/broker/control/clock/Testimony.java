package io.ottla.broker.control.clock;

import java.util.List;

/**
 * The result of asking the other brokers for their clocks. A broker that answers without a time, as Kafka does, is in
 * none of the components.
 *
 * @param offsetsMs each told time minus the steady time of this machine
 * @param silent the number of running brokers that gave no answer in time
 * @param fenced the number of registered brokers that were not asked, since they are down
 * @param afterStop the number of told times that their brokers doubt after a long stop
 */
public record Testimony(List<Long> offsetsMs, int silent, int fenced, int afterStop) {
    static final Testimony NOBODY = new Testimony(List.of(), 0, 0);

    public Testimony(List<Long> offsetsMs, int silent, int fenced) {
        this(offsetsMs, silent, fenced, 0);
    }

    /**
     * What is left for a broker that doubts its clock after a long stop. If all who answer have stopped too, and show the
     * same time, they may share its clock, and confirm nothing. Clocks that differ are independent, so their majority counts.
     */
    Testimony withoutEchoesOf(long ownOffsetMs) {
        boolean echoes = afterStop > 0
                && afterStop == offsetsMs.size()
                && offsetsMs.stream().allMatch(offsetMs -> TrustedTime.agree(offsetMs, ownOffsetMs));
        return echoes ? new Testimony(List.of(), 0, fenced + silent + afterStop) : this;
    }

    /** True if no running broker can tell its time. */
    boolean isAlone() {
        return offsetsMs.isEmpty() && silent == 0;
    }
}
