package io.ottla.broker.control.clock;

import io.ottla.broker.control.clock.TrustedTime.Basis;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the {@link TrustedTime}. A pure core, owned by the {@link ClockWatch}.
 *
 * <pre>
 *   the other brokers                  the trusted time
 *   most clocks agree                  theirs
 *   the clocks disagree                that of the last majority, if a clock still shows it; else the latest that most have reached
 *   are silent                         stays, however long that lasts
 *   are down, or tell no time          this broker's, once its clock has shown it for {@link #WAIT_MS}
 * </pre>
 *
 * <p>A broker that can have no witness trusts the clock with which it starts. It cannot tell a wrong clock from a long stop.
 */
final class ClockJudge {
    static final long WAIT_MS = 30 * 60_000;

    private TrustedTime trusted = TrustedTime.UNKNOWN;

    /** The own clock while the broker is alone; null otherwise. */
    private Run run;

    /** A span in which a clock has not jumped. */
    private record Run(long offsetMs, long sinceMs) {}

    /** @param ownOffsetMs the time by this machine's clock minus {@code steadyMs} */
    TrustedTime judge(long ownOffsetMs, Testimony others, long steadyMs) {
        if (others.isAlone()) {
            trusted = alone(ownOffsetMs, others, steadyMs);
            return trusted;
        }
        run = null;
        if (!others.offsetsMs().isEmpty()) {
            trusted = compared(Stream.concat(Stream.of(ownOffsetMs), others.offsetsMs().stream())
                    .sorted()
                    .toList());
        }
        return trusted;
    }

    private TrustedTime alone(long ownOffsetMs, Testimony others, long steadyMs) {
        if (run == null || !TrustedTime.agree(ownOffsetMs, run.offsetMs())) {
            if (run != null && trusted.isShownBy(run.offsetMs())) {
                // No majority can judge this jump. The machine may have slept.
                trusted = new TrustedTime(Basis.ONE_CLOCK, trusted.offsetMs());
            }
            run = new Run(ownOffsetMs, steadyMs);
        }
        boolean startsWithoutWitness = trusted.basis() == Basis.NONE && others.fenced() == 0;
        if (!startsWithoutWitness && steadyMs - run.sinceMs() < WAIT_MS) {
            return trusted;
        }
        // A new run begins, so that the slow drift between the two clocks never adds up to a jump.
        run = new Run(ownOffsetMs, steadyMs);
        return new TrustedTime(Basis.ONE_CLOCK, ownOffsetMs);
    }

    private TrustedTime compared(List<Long> ascendingMs) {
        long medianMs = ascendingMs.get((ascendingMs.size() - 1) / 2);
        long agreeing = ascendingMs.stream()
                .filter(offsetMs -> TrustedTime.agree(offsetMs, medianMs))
                .count();
        if (2 * agreeing > ascendingMs.size()) {
            return new TrustedTime(Basis.MAJORITY, medianMs);
        }
        return trusted.basis() == Basis.MAJORITY && ascendingMs.stream().anyMatch(trusted::isShownBy)
                ? trusted
                : new TrustedTime(Basis.ONE_CLOCK, medianMs);
    }
}
