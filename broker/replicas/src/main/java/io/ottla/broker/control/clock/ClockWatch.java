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

    private static final long HOURS_FROM_MS = Duration.ofHours(2).toMillis();
    private static final long DAYS_FROM_MS = Duration.ofDays(2).toMillis();

    private final Shard owner;
    private final LongSupplier ownMs;
    private final LongSupplier steadyMs;
    private final Witnesses witnesses;
    private final ClockJudge judge = new ClockJudge();
    private volatile TrustedTime trusted = TrustedTime.UNKNOWN;
    private volatile Optional<String> doubt = Optional.empty();
    private long begunMs;
    private long comparedMs;

    /** @param ownMs the time of day by the machine's clock */
    public ClockWatch(Shard owner, LongSupplier ownMs, LongSupplier steadyMs, Witnesses witnesses, Metrics metrics) {
        this.owner = owner;
        this.ownMs = ownMs;
        this.steadyMs = steadyMs;
        this.witnesses = witnesses;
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

    private void compare(Testimony others, ShardTurn turn) {
        comparedMs = steadyMs.getAsLong();
        long ownOffsetMs = ownMs.getAsLong() - comparedMs;
        checkLater(turn);
        if (steadyMs.getAsLong() - comparedMs > CHECK_MS) {
            // The process was paused between the two readings, which looks like a jump.
            return;
        }
        trusted = judge.judge(ownOffsetMs, others, comparedMs);
        Optional<String> before = doubt;
        doubt = doubtAbout(ownOffsetMs, others);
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
        if (others.offsetsMs().isEmpty()) {
            return Optional.of("This broker's clock has jumped " + distance + (aheadMs > 0 ? " ahead" : " back")
                    + ". Data expires by the earlier time"
                    + (others.isAlone()
                            ? " for " + inWords(ClockJudge.WAIT_MS) + " after the jump"
                            : " until other brokers respond")
                    + ". Correct the clock if it is wrong");
        }
        return Optional.of("This broker's clock is " + distance + (aheadMs > 0 ? " ahead of" : " behind")
                + " that of other brokers. Data expires by the earlier time. Check the clocks of all brokers");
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
