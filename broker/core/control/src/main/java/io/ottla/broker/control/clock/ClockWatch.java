package io.ottla.broker.control.clock;

import io.ottla.broker.control.clock.TrustedTime.Basis;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardClock;
import io.ottla.broker.shard.ShardTurn;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the machine's clock at intervals, and reports when it is in doubt. Owned by a shard. Any thread may ask for
 * the time, and for the {@link #doubt}.
 */
public final class ClockWatch implements ShardClock {
    private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);

    /** A broker that starts needs the first comparison before it stamps records. */
    private static final long FIRST_CHECKS_MS = 200;

    private static final long CHECK_MS = 1_000;

    /** The time between comparisons while the clock shows the time of a majority. */
    private static final long CALM_MS = 10_000;

    /** The brokers of a cluster do not start at the same moment. Counts from this broker's registration. */
    private static final long START_PATIENCE_MS = 60_000;

    /** A reading may be this old at a stop. That makes the stop seem longer. */
    private static final long STORE_MS = 10 * 60_000;

    /** A restart loses at most this much of a wait. */
    private static final long STORE_IN_DOUBT_MS = 60_000;

    /** A machine that was off for a long weekend is no reason for a warning. */
    private static final long USUAL_STOP_MS = Duration.ofDays(4).toMillis();

    private static final long HOURS_FROM_MS = Duration.ofHours(2).toMillis();
    private static final long DAYS_FROM_MS = Duration.ofDays(2).toMillis();

    private final Shard owner;
    private final LongSupplier ownMs;
    private final LongSupplier steadyMs;
    private final Witnesses witnesses;
    private final ClockMemory memory;
    private final ClockJudge judge;
    private volatile TrustedTime trusted = TrustedTime.UNKNOWN;
    private volatile Optional<String> doubt = Optional.empty();
    private volatile boolean isAfterStop;
    private long begunMs;
    private long comparedMs;
    private long storeDueMs = Long.MIN_VALUE;
    private boolean wasShown = true;

    /**
     * How a broker without witnesses holds deletions back after its clock has jumped ahead.
     *
     * @param msMax {@code ottla.clock.hold.ms}
     */
    public record Hold(ClockMemory memory, long msMax) {}

    /** @param ownMs the time of day by the machine's clock */
    public ClockWatch(
            Shard owner, LongSupplier ownMs, LongSupplier steadyMs, Witnesses witnesses, Metrics metrics, Hold hold) {
        this.memory = hold.memory();
        this.judge = new ClockJudge(memory, hold.msMax());
        this.owner = owner;
        this.ownMs = ownMs;
        this.steadyMs = steadyMs;
        this.witnesses = witnesses;
        this.isAfterStop = judge.isAfterStop(ownMs.getAsLong());
        metrics.gauge(MetricName.of("clock_doubted"), () -> doubt.isPresent() ? 1 : 0);
    }

    @Override
    public long nowMs(long readMs) {
        return trusted.nowMs(readMs, steadyMs.getAsLong());
    }

    @Override
    public long expiryMs(long readMs) {
        return trusted.expiryMs(readMs, steadyMs.getAsLong());
    }

    /** Describes what is wrong with the clock, and what to do; empty if all is well. */
    public Optional<String> doubt() {
        return doubt;
    }

    /** True while nothing has confirmed a clock that is far from the time of the last run. */
    public boolean isAfterStop() {
        return isAfterStop;
    }

    /** Compares the clock now, and at intervals until the shard ends. */
    public void start(ShardTurn turn) {
        begunMs = steadyMs.getAsLong();
        check(turn);
    }

    private void check(ShardTurn turn) {
        long nowSteadyMs = steadyMs.getAsLong();
        if (!witnesses.areKnown()) {
            begunMs = nowSteadyMs;
        }
        boolean isCalm = trusted.basis() == Basis.MAJORITY
                && trusted.isShownBy(ownMs.getAsLong() - nowSteadyMs)
                && doubt.isEmpty();
        if (isCalm && nowSteadyMs - comparedMs < CALM_MS) {
            checkLater(turn);
        } else {
            witnesses.ask(others -> owner.sendEvenIfFull(later -> compare(others, later)));
        }
    }

    private void checkLater(ShardTurn turn) {
        long pauseMs = trusted.basis() == Basis.NONE ? FIRST_CHECKS_MS : CHECK_MS;
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> check(turn));
    }

    private void compare(Testimony told, ShardTurn turn) {
        comparedMs = steadyMs.getAsLong();
        long ownOffsetMs = ownMs.getAsLong() - comparedMs;
        checkLater(turn);
        if (steadyMs.getAsLong() - comparedMs > CHECK_MS) {
            // The process was paused between the two readings, which looks like a jump.
            return;
        }
        long readMs = comparedMs + ownOffsetMs;
        Testimony others = judge.isAfterStop(readMs) ? told.withoutEchoesOf(ownOffsetMs) : told;
        trusted = judge.judge(ownOffsetMs, others, comparedMs);
        isAfterStop = judge.isAfterStop(readMs);
        Optional<String> before = doubt;
        doubt = doubtAbout(ownOffsetMs, others);
        boolean isShown = trusted.isShownBy(ownOffsetMs);
        if (trusted.basis() != Basis.NONE && (comparedMs >= storeDueMs || isShown != wasShown)) {
            if (wasShown && !isShown && doubt.isEmpty()) {
                LOG.info(
                        "This broker was off for {}. {}",
                        inWords(ownOffsetMs - trusted.offsetMs()),
                        waitInWords(others));
            }
            wasShown = isShown;
            storeDueMs = comparedMs + (isShown ? STORE_MS : STORE_IN_DOUBT_MS);
            memory.store(judge.reading(ownOffsetMs, comparedMs));
        }
        if (doubt.isPresent() && before.isEmpty()) {
            LOG.warn("{}", doubt.get());
        } else if (doubt.isEmpty() && before.isPresent()) {
            LOG.info("This broker trusts its clock again");
        }
    }

    private Optional<String> doubtAbout(long ownOffsetMs, Testimony others) {
        if (trusted.basis() == Basis.NONE) {
            return comparedMs - begunMs < START_PATIENCE_MS
                    ? Optional.empty()
                    : Optional.of("No other broker has confirmed this broker's clock, so nothing expires here."
                            + " Start the other brokers, and check that this one reaches them");
        }
        if (trusted.isShownBy(ownOffsetMs)) {
            return Optional.empty();
        }
        long aheadMs = ownOffsetMs - trusted.offsetMs();
        String distance = inWords(Math.abs(aheadMs));
        if (judge.isAfterStop()) {
            return aheadMs > 0 && aheadMs <= USUAL_STOP_MS
                    ? Optional.empty()
                    : Optional.of("This broker's clock is " + distance + (aheadMs > 0 ? " ahead of" : " behind")
                            + " the time of its last run. " + waitInWords(others)
                            + ". Correct the clock if it is wrong");
        }
        if (others.offsetsMs().isEmpty()) {
            return Optional.of("This broker's clock has jumped " + distance + (aheadMs > 0 ? " ahead" : " back")
                    + ". " + waitInWords(others)
                    + ". Correct the clock if it is wrong");
        }
        return Optional.of("This broker's clock is " + distance + (aheadMs > 0 ? " ahead of" : " behind")
                + " that of other brokers. Data expires by the earlier time. Check the clocks of all brokers");
    }

    private String waitInWords(Testimony others) {
        return "Data expires by the earlier time "
                + (others.isAlone()
                        ? "for " + inWords(judge.waitLeftMs(comparedMs)) + " more"
                        : "until other brokers respond");
    }

    private static String inWords(long spanMs) {
        Duration span = Duration.ofMillis(spanMs);
        if (spanMs >= DAYS_FROM_MS) {
            return span.plusHours(12).toDays() + " days";
        }
        if (spanMs >= HOURS_FROM_MS) {
            return span.plusMinutes(30).toHours() + " hours";
        }
        return span.toMinutes() >= 2 ? span.plusSeconds(30).toMinutes() + " minutes" : span.toSeconds() + " seconds";
    }
}
