package io.ottla.broker.control.membership;

import io.ottla.broker.control.membership.StallWatch.Stall;
import io.ottla.broker.control.membership.Successors.Cover;
import io.ottla.broker.control.membership.Withdrawal.Course;
import io.ottla.broker.control.membership.Withdrawal.Hang;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.ShardTurn;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the broker's work to others while a disk hangs, and takes it back. {@link StallWatch} finds the hang, {@link
 * Successors} finds the others, and {@link Withdrawal} decides. Owned by the shard of the {@link Membership}.
 */
public final class HungDisks {
    private static final Logger LOG = LoggerFactory.getLogger(HungDisks.class);
    private static final long CHECK_MS = 500;

    private final StallWatch watch;
    private final Membership member;
    private final Broker broker;
    private final Successors successors = new Successors();
    private final Withdrawal withdrawal = new Withdrawal();
    private final Counter hangs;
    private volatile Optional<Stall> stall = Optional.empty();
    private volatile boolean isOutOfService;

    /**
     * True once other brokers have taken over. The disk may keep this broker from learning the new leaders. It would
     * then name itself to clients as the leader, and accept records that are lost later. So it refuses requests.
     */
    private boolean isOutdated;

    /** The broker whose disks are watched. */
    public interface Broker {
        ClusterView view();

        /** Tells the other brokers of the hang. Their answers go to {@link #heard}. */
        void tellOthers(String hang);

        /** The other brokers that tell of a hang of their own. */
        Set<Integer> hungOthers();

        /** @param reason empty to serve requests again */
        void refuseRequests(Optional<String> reason);

        /** Lets the replicas in the data folders of these files step aside, and others return. */
        void leaveFoldersOf(List<Path> files);
    }

    public HungDisks(StallWatch watch, Membership member, Broker broker, Metrics metrics) {
        this.watch = watch;
        this.member = member;
        this.broker = broker;
        this.hangs = metrics.counter(MetricName.of("disk_hangs_total"));
        metrics.gauge(MetricName.of("disk_hanging"), () -> stall.isPresent() ? 1 : 0);
    }

    /** Describes the present hang; empty if there is none. Called from any thread. */
    public Optional<String> trouble() {
        return stall.map(Stall::toString);
    }

    /** The {@link #trouble}, if clients get nothing from this broker because of it. Called from any thread. */
    public Optional<String> outage() {
        return isOutOfService ? trouble() : Optional.empty();
    }

    /** See {@link Successors#heard}. */
    public void heard(int brokerId, Set<Integer> active, boolean isInDoubt, ShardTurn turn) {
        successors.heard(brokerId, active, isInDoubt, turn.steadyMs());
    }

    /** Checks the disks now, and at intervals until the shard ends. */
    public void check(ShardTurn turn) {
        Optional<Stall> before = stall;
        Course courseBefore = withdrawal.course();
        stall = watch.check(turn.steadyMs());
        stall.ifPresentOrElse(now -> whileHanging(now, turn), () -> whileWell(turn));
        boolean refuses = isOutdated && !successors.serving(turn.steadyMs()).isEmpty();
        Course course = withdrawal.course();
        broker.refuseRequests(refuses ? trouble() : Optional.empty());
        member.wantFence(course == Course.FENCE);
        if (course == Course.STEP_ASIDE || courseBefore == Course.STEP_ASIDE) {
            broker.leaveFoldersOf(
                    course == Course.STEP_ASIDE && holdsUp(StallWatch.Kind.RECORDS)
                            ? stall.get().files()
                            : List.of());
        }
        isOutOfService = refuses || holdsUp(StallWatch.Kind.SHARD);
        // The log comes last, since its file may be on the same disk.
        log(before, courseBefore);
        turn.timers().at(turn.nowMs() + CHECK_MS, nowMs -> check(turn));
    }

    private boolean holdsUp(StallWatch.Kind work) {
        return stall.isPresent() && stall.get().heldUp().contains(work);
    }

    private void whileHanging(Stall now, ShardTurn turn) {
        broker.tellOthers(now.toString());
        ClusterView view = broker.view();
        Set<Integer> sound = successors.serving(turn.steadyMs());
        sound.removeAll(broker.hungOthers());
        boolean isFenced = member.isFenced() || successors.seeFenced(sound, view.nodeId());
        if (withdrawal.course() == Course.STAY) {
            // Only the first step needs proof. One slow probe must not bring back a broker that hangs.
            sound.removeIf(successors::isInDoubt);
        }
        isOutdated = isFenced || (isOutdated && (now.isTotal() || holdsUp(StallWatch.Kind.METADATA)));
        // Without its metadata, a fenced broker is of no use to any partition.
        boolean isTotal = now.isTotal() || (isOutdated && holdsUp(StallWatch.Kind.METADATA));
        withdrawal.step(
                isTotal ? Hang.TOTAL : Hang.PARTIAL,
                Successors.coverBy(sound, view),
                member.isHeard(turn.nowMs()),
                turn.steadyMs());
    }

    private void whileWell(ShardTurn turn) {
        isOutdated = false;
        withdrawal.step(
                Hang.NONE, withdrawal.course() == Course.FENCE ? coverByMetadata() : Cover.NONE, true, turn.steadyMs());
    }

    private Cover coverByMetadata() {
        ClusterView view = broker.view();
        Set<Integer> sound = new HashSet<>(view.image().nodes().brokers().keySet());
        sound.removeIf(id -> id == view.nodeId() || !view.image().nodes().isActive(id));
        sound.removeAll(broker.hungOthers());
        return Successors.coverBy(sound, view);
    }

    private void log(Optional<Stall> before, Course courseBefore) {
        if (stall.isPresent() && before.isEmpty()) {
            hangs.increment();
            LOG.error("A disk hangs: {}. Check the device and the kernel's log", stall.get());
        } else if (stall.isEmpty() && before.isPresent()) {
            LOG.info("The disk of {} responds again", before.get().files().getFirst());
        } else if (stall.isPresent() && withdrawal.course() != courseBefore) {
            LOG.warn(
                    "While its disk hangs, this broker {}",
                    switch (withdrawal.course()) {
                        case STAY -> "goes on as far as it can, since no other broker can take over";
                        case STEP_ASIDE ->
                            "stays active, since some partitions need it. Replicas that wait for the disk step aside";
                        case FENCE -> "leaves its partitions to the others";
                    });
        }
    }
}
