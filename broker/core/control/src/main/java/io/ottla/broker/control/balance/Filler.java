package io.ottla.broker.control.balance;

import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.Move;
import io.ottla.controller.balance.MoveQueue;
import io.ottla.controller.balance.Planner;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ImageDelta.ChangedPartition;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills new brokers. Each broker follows the metadata, and the active one with the lowest id acts. It plans each step
 * anew, and does one thing after a look:
 *
 * <pre>
 *   the list of settled brokers is outdated  ─► store it
 *   its own step is under way                ─► restore the throttle, if a command has removed it
 *   a step is over                           ─► remove its throttle
 *   calm, and only some lack replicas        ─► the other new brokers are settled
 *   calm, and replicas are left to copy      ─► throttle a step, and begin it
 *   calm, and none are left                  ─► even out the leaders; the new brokers are settled
 * </pre>
 *
 * <p>Owned by a thread of its own, which waits for the answers.
 */
public final class Filler {
    private static final Logger LOG = LoggerFactory.getLogger(Filler.class);

    private final int nodeId;
    private final Supplier<ClusterImage> images;
    private final Supplier<ClusterAdmin> admins;
    private final long bytesPerSecond;
    private final Newcomers newcomers;
    private Calm calm = new Calm();
    private ClusterImage image;
    private String lastProblem = "";
    /** The moves that this broker has begun, until it sees their end. */
    private List<Move> begun = List.of();

    public Filler(int nodeId, Supplier<ClusterImage> images, Supplier<ClusterAdmin> admins, long bytesPerSecond) {
        this.nodeId = nodeId;
        this.images = images;
        this.admins = admins;
        this.bytesPerSecond = bytesPerSecond;
        this.image = images.get();
        this.newcomers = new Newcomers(image);
    }

    /** Called at the interval of heartbeats. */
    public void tick() {
        look();
        if (!isInCharge()) {
            return;
        }
        try {
            List<AlterableConfig> edits = newcomers.edits();
            if (!edits.isEmpty()) {
                admins.get().configure(ConfigResource.CLUSTER_DEFAULT, edits);
            } else if (!begun.isEmpty()) {
                keepThrottle(admins.get());
            } else if (calm.hasIdleThrottle()) {
                removeThrottle(admins.get());
            } else if (calm.allowsStep()) {
                step(admins.get(), newcomers.open());
                lastProblem = "";
            }
        } catch (IOException | BalanceException e) {
            calm.disturb();
            if (!lastProblem.equals(e.getMessage())) {
                lastProblem = e.getMessage();
                LOG.warn("Cannot fill new brokers, and tries again: {}", lastProblem);
            }
        }
    }

    private void look() {
        image = images.get();
        List<ChangedPartition> changes = newcomers.follow(image);
        if (isInCharge()) {
            calm.look(image, changes, newcomers.open());
        } else {
            // A look may read all partitions. A broker that takes over has to wait in any case.
            calm = new Calm();
        }
    }

    private boolean isInCharge() {
        return image.nodes().brokers().keySet().stream()
                .filter(image.nodes()::isActive)
                .findFirst()
                .equals(Optional.of(nodeId));
    }

    private void keepThrottle(ClusterAdmin cluster) throws IOException {
        cluster.findBrokers();
        begun = cluster.stillMoving(begun);
        new Throttle(cluster, Optional.of(bytesPerSecond)).restore(begun);
    }

    private void removeThrottle(ClusterAdmin cluster) throws IOException {
        Throttle throttle = new Throttle(cluster, Optional.empty());
        cluster.findBrokers();
        throttle.takeOver(image.topics().byName().keySet());
        if (cluster.moving().isEmpty()) {
            throttle.remove();
        }
    }

    private void step(ClusterAdmin cluster, Set<Integer> ids) throws IOException {
        Snapshot now = Snapshot.of(cluster);
        List<Move> moves = Planner.fill(now.layout(), ids);
        List<Move> copies =
                moves.stream().filter(move -> !move.added().isEmpty()).toList();
        // The survey and the plan of a large cluster take seconds.
        look();
        if (!now.moving().isEmpty() || !calm.allowsStep()) {
            return;
        }
        if (copies.isEmpty()) {
            finish(cluster, now.withElections(moves), ids);
            return;
        }
        Set<Integer> filled = new TreeSet<>(ids);
        copies.forEach(move -> move.added().forEach(filled::remove));
        if (!filled.isEmpty()) {
            // For example, new topics have given a broker its share. Only a settled broker gives replicas to the
            // others.
            newcomers.settle(filled);
            return;
        }
        List<Move> step = new MoveQueue(copies).next();
        Throttle throttle = new Throttle(cluster, Optional.of(bytesPerSecond));
        throttle.takeOver(now.topics());
        throttle.cover(step);
        begun = step;
        cluster.begin(step);
        throttle.restore(step);
        LOG.info(
                "Filling the new brokers {}: copying {} of the {} replicas that they lack, with {} of {} bytes",
                ids,
                Move.replicasToCopy(step),
                Move.replicasToCopy(copies),
                Move.bytesToCopy(step),
                Move.bytesToCopy(copies));
    }

    private void finish(ClusterAdmin cluster, List<Move> elections, Set<Integer> ids) throws IOException {
        MoveQueue queue = new MoveQueue(elections.stream()
                .filter(move -> !Collections.disjoint(move.to(), ids))
                .toList());
        while (!queue.isEmpty()) {
            List<Move> step = queue.next();
            cluster.begin(step);
            cluster.electPreferred(step);
            queue.end(step);
        }
        newcomers.settle(ids);
        LOG.info("The new brokers {} have their share, as far as racks and disks allow", ids);
    }
}
