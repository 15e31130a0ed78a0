package io.ottla.broker.control.membership;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.ShardTurn;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the broker out of service while a disk hangs, and brings it back. {@link StallWatch} finds the hang, and {@link
 * Withdrawal} decides. Owned by the shard of the {@link Membership}.
 */
public final class HungDisks {
    private static final Logger LOG = LoggerFactory.getLogger(HungDisks.class);
    private static final long CHECK_MS = 500;

    private final StallWatch watch;
    private final Membership member;
    private final Consumer<Optional<String>> refuseRequests;
    private final Withdrawal withdrawal = new Withdrawal();
    private final Counter hangs;
    private volatile Optional<StallWatch.Stall> stall = Optional.empty();

    /** @param refuseRequests gets the reason for which the broker serves no requests; empty while it serves them */
    public HungDisks(StallWatch watch, Membership member, Consumer<Optional<String>> refuseRequests, Metrics metrics) {
        this.watch = watch;
        this.member = member;
        this.refuseRequests = refuseRequests;
        this.hangs = metrics.counter(MetricName.of("disk_hangs_total"));
        metrics.gauge(MetricName.of("disk_hanging"), () -> stall.isPresent() ? 1 : 0);
    }

    /** Describes the present hang; empty if there is none. Called from any thread. */
    public Optional<String> trouble() {
        return stall.map(StallWatch.Stall::toString);
    }

    /** Checks the disks now, and at intervals until the shard ends. */
    public void check(ShardTurn turn) {
        Optional<StallWatch.Stall> before = stall;
        stall = watch.check(turn.steadyMs());
        withdrawal.step(stall.isPresent(), member.standing(turn.nowMs()), member.others(), turn.steadyMs());
        refuseRequests.accept(withdrawal.refusesRequests() ? trouble() : Optional.empty());
        member.wantFence(withdrawal.wantsFence());
        // The log comes last, since its file may be on the same disk.
        if (stall.isPresent() && before.isEmpty()) {
            hangs.increment();
            LOG.error(
                    "A disk hangs: {}. {}. Check the device and the kernel's log",
                    stall.get(),
                    member.others() == Withdrawal.Others.NONE
                            ? "No other broker can take over"
                            : "This broker leaves its partitions to the others until the disk answers");
        } else if (stall.isEmpty() && before.isPresent()) {
            LOG.info("The disk of {} answers again", before.get().path());
        }
        turn.timers().at(turn.nowMs() + CHECK_MS, nowMs -> check(turn));
    }
}
