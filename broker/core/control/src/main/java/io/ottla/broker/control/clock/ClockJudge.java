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
 *   are down, or tell no time          this broker's, once its clock has shown it for {@link #WAIT_MS} or longer
 * </pre>
 *
 * <p>A broker without a witness cannot tell a wrong clock from a long stop. So it takes a long stop for a jump, and goes on
 * from the time in its {@link ClockMemory}. The further a clock has jumped ahead, the longer an operator gets to correct it.
 * Brokers that have all stopped for long, and show the same time, are no witnesses for each other.
 */
final class ClockJudge {
    static final long WAIT_MS = 30 * 60_000;

    /** A shorter stop is an ordinary restart. */
    static final long LONG_STOP_MS = 3_600_000;

    /** Each day of a jump adds an hour to the wait. */
    private static final int JUMP_PER_WAIT = 24;

    private final ClockMemory memory;
    private final long holdMsMax;
    private TrustedTime trusted = TrustedTime.UNKNOWN;
    private boolean isAfterStop;

    /** The own clock while the broker is alone; null otherwise. */
    private Run run;

    /** A span in which a clock has not jumped. */
    private record Run(long offsetMs, long sinceMs) {}

    /** @param holdMsMax the longest wait after a jump ahead; 0 if each wait takes {@link #WAIT_MS} */
    ClockJudge(ClockMemory memory, long holdMsMax) {
        this.memory = memory;
        this.holdMsMax = holdMsMax;
    }

    /** @param ownOffsetMs the time by this machine's clock minus {@code steadyMs} */
    TrustedTime judge(long ownOffsetMs, Testimony others, long steadyMs) {
        if (others.isAlone()) {
            trusted = alone(ownOffsetMs, others, steadyMs);
            return trusted;
        }
        if (!isAfterStop) {
            // Otherwise each restart of a broker with the same clock would begin the hold anew.
            run = null;
        }
        if (!others.offsetsMs().isEmpty()) {
            run = null;
            isAfterStop = false;
            trusted = compared(Stream.concat(Stream.of(ownOffsetMs), others.offsetsMs().stream())
                    .sorted()
                    .toList());
        }
        return trusted;
    }

    /** Begins with the time of the last run, if the clock is far from it. */
    private void resume(ClockMemory.Reading last, long ownOffsetMs, long steadyMs) {
        long ownMs = steadyMs + ownOffsetMs;
        isAfterStop = isAfterStop(ownMs);
        if (isAfterStop) {
            trusted = new TrustedTime(Basis.ONE_CLOCK, last.trustedMs() - steadyMs);
            // The wait goes on, or a node that runs for some hours a day would never delete. A larger jump begins it
            // anew.
            boolean isSameDoubt = Math.abs(ownMs - last.ownMs()) <= Math.abs(last.ownMs() - last.trustedMs());
            run = new Run(ownOffsetMs, steadyMs - (isSameDoubt ? last.doubtedForMs() : 0));
        }
    }

    private TrustedTime alone(long ownOffsetMs, Testimony others, long steadyMs) {
        if (run == null && trusted.basis() == Basis.NONE) {
            memory.ofLastRun().ifPresent(last -> resume(last, ownOffsetMs, steadyMs));
        }
        if (run == null || !TrustedTime.agree(ownOffsetMs, run.offsetMs())) {
            if (run != null && trusted.isShownBy(run.offsetMs())) {
                // No majority can judge this jump. The machine may have slept.
                trusted = new TrustedTime(Basis.ONE_CLOCK, trusted.offsetMs());
            }
            run = new Run(ownOffsetMs, steadyMs);
        }
        boolean startsWithoutWitness = trusted.basis() == Basis.NONE && others.fenced() == 0;
        boolean isCorrected = isAfterStop && Math.abs(ownOffsetMs - trusted.offsetMs()) <= LONG_STOP_MS;
        if (!startsWithoutWitness && !isCorrected && waitLeftMs(steadyMs) > 0) {
            return trusted;
        }
        // A new run begins, so that the slow drift between the two clocks never adds up to a jump.
        run = new Run(ownOffsetMs, steadyMs);
        isAfterStop = false;
        return new TrustedTime(Basis.ONE_CLOCK, ownOffsetMs);
    }

    /** The time until a broker that is alone accepts its clock. A jump back stays short, since stamps go by the later time. */
    long waitLeftMs(long steadyMs) {
        long aheadMs = trusted.basis() == Basis.NONE ? 0 : run.offsetMs() - trusted.offsetMs();
        long waitMs = WAIT_MS;
        if (holdMsMax > 0 && aheadMs > TrustedTime.TOLERANCE_MS) {
            waitMs = Math.min(holdMsMax, memory.isDiskFull() ? WAIT_MS : Math.max(WAIT_MS, aheadMs / JUMP_PER_WAIT));
        }
        return run.sinceMs() - steadyMs + waitMs;
    }

    /** True while the trusted time is that of the last run. The clock may be right, and the broker was just off. */
    boolean isAfterStop() {
        return isAfterStop;
    }

    /** The same, but also before the first judgement. */
    boolean isAfterStop(long ownMs) {
        return trusted.basis() != Basis.NONE
                ? isAfterStop
                : memory.ofLastRun()
                        .filter(last -> Math.abs(ownMs - last.trustedMs()) > LONG_STOP_MS)
                        .isPresent();
    }

    /** What the next start needs to know. Call this only while a time is trusted. */
    ClockMemory.Reading reading(long ownOffsetMs, long steadyMs) {
        long doubtedForMs = run == null || trusted.isShownBy(ownOffsetMs) ? 0 : steadyMs - run.sinceMs();
        return new ClockMemory.Reading(steadyMs + trusted.offsetMs(), steadyMs + ownOffsetMs, doubtedForMs);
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
