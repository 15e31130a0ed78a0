package io.ottla.broker.mirror.copy;

import io.ottla.broker.mirror.report.StopReason;
import java.util.Optional;

/** The reason why a partition is left out of the next requests. */
sealed interface Setback {
    /** The copy begins again after a pause. */
    record Fault(String reason) implements Setback {}

    /** @param detail for the broker's log */
    record Stop(StopReason reason, String detail) implements Setback {}

    static Optional<Setback> fault(String reason) {
        return Optional.of(new Fault(reason));
    }

    static Optional<Setback> diverged(String detail) {
        return Optional.of(new Stop(StopReason.DIVERGED, detail));
    }
}
