package io.ottla.broker.data.repair;

import io.ottla.storage.log.OffsetRange;
import java.util.List;
import java.util.Optional;

/**
 * The result of a {@link HoleSurvey}, and a leader's answer to {@code ottla give-up}. Immutable.
 *
 * @param refusal why the broker has not looked at the log; empty if it has
 * @param unreadable the offsets that the leader cannot read
 * @param holes those among them that no running replica has
 * @param absent the replicas whose brokers are down. They may have the records
 */
public record HoleReport(
        Optional<Refusal> refusal, List<OffsetRange> unreadable, List<OffsetRange> holes, List<Integer> absent) {

    /** @param mayPass true if the same request may succeed later */
    public record Refusal(String reason, boolean mayPass) {}

    public static HoleReport refused(String reason, boolean mayPass) {
        return new HoleReport(Optional.of(new Refusal(reason, mayPass)), List.of(), List.of(), List.of());
    }

    /** The parts of the holes that lie in the ranges. */
    public List<OffsetRange> holesIn(List<OffsetRange> ranges) {
        return holes.stream()
                .flatMap(hole -> ranges.stream().flatMap(range -> range.within(hole).stream()))
                .toList();
    }
}
