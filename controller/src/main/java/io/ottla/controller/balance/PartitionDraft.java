package io.ottla.controller.balance;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A partition with the brokers that the plan gives it so far. */
final class PartitionDraft {
    private final Layout.Partition before;
    private final int rackLimit;
    private final List<BrokerDraft> replicas = new ArrayList<>();

    /** @param rackLimit as in {@link RackLimit} */
    PartitionDraft(Layout.Partition before, int rackLimit) {
        this.before = before;
        this.rackLimit = rackLimit;
    }

    TopicPartition name() {
        return before.name();
    }

    String topic() {
        return name().topic();
    }

    long bytes() {
        return before.bytes();
    }

    /** In bytes per second. */
    long traffic() {
        return before.bytesPerSecond();
    }

    /** The traffic that the replica on this broker takes along when it moves. */
    long trafficAt(BrokerDraft broker) {
        return leader().equals(broker) ? traffic() : 0;
    }

    /** The followers that may become the leader. */
    Stream<BrokerDraft> openFollowers() {
        return replicas.stream().skip(1).filter(BrokerDraft::isOpen);
    }

    List<BrokerDraft> replicas() {
        return Collections.unmodifiableList(replicas);
    }

    BrokerDraft leader() {
        return replicas.getFirst();
    }

    boolean wasOn(BrokerDraft broker) {
        return before.replicas().contains(broker.id());
    }

    long bytesToCopyTo(BrokerDraft broker) {
        return wasOn(broker) ? 0 : bytes();
    }

    int replicasInRackOf(BrokerDraft broker) {
        int count = 0;
        for (BrokerDraft replica : replicas) {
            if (replica.sharesRackWith(broker)) {
                count++;
            }
        }
        return count;
    }

    /** Tells if the replica stays in its rack, or goes to one with fewer replicas. One without a rack may go anywhere. */
    boolean keepsSpread(BrokerDraft from, BrokerDraft to) {
        return from.rack().isEmpty()
                || from.sharesRackWith(to)
                || (to.rack().isPresent() && replicasInRackOf(to) < replicasInRackOf(from));
    }

    /** True if the broker has a rack, which could take another replica without holding more than it must. */
    boolean hasPlaceInRackOf(BrokerDraft broker) {
        return broker.rack().isPresent() && replicasInRackOf(broker) < rackLimit;
    }

    /** Returns the fullest broker of the racks that hold more replicas than they must. A leader with traffic stays. */
    Optional<BrokerDraft> surplus() {
        // Of equal brokers, the last one is chosen, so that the leader stays.
        return replicas.reversed().stream()
                .filter(broker -> broker.rack().isPresent() && replicasInRackOf(broker) > rackLimit)
                .filter(broker -> trafficAt(broker) == 0)
                .max(Comparator.comparingInt(this::replicasInRackOf).thenComparingInt(BrokerDraft::replicas));
    }

    /** Like {@link #keepsSpread}, but a replica without a rack crowds no rack either. */
    boolean fitsRack(BrokerDraft from, BrokerDraft to) {
        return from.rack().isPresent() ? keepsSpread(from, to) : to.rack().isEmpty() || hasPlaceInRackOf(to);
    }

    boolean mayMove(BrokerDraft from, BrokerDraft to) {
        return !replicas.contains(to) && fitsRack(from, to) && to.hasRoomFor(this);
    }

    /** Like {@link #mayMove}, and the taker {@linkplain BrokerDraft#bears bears} the replica's traffic. */
    boolean mayMoveWithTraffic(BrokerDraft from, BrokerDraft to) {
        return mayMove(from, to) && to.bears(trafficAt(from));
    }

    void add(BrokerDraft broker) {
        replicas.add(broker);
        broker.addTraffic(trafficAt(broker));
        broker.add(this);
    }

    void move(BrokerDraft from, BrokerDraft to) {
        to.addTraffic(trafficAt(from));
        from.addTraffic(-trafficAt(from));
        replicas.set(replicas.indexOf(from), to);
        from.remove(this);
        to.add(this);
        if (!from.sharesRackWith(to)) {
            replicas.forEach(BrokerDraft::forgetBarredRacks);
        }
    }

    void prefer(BrokerDraft leader) {
        leader().addTraffic(-traffic());
        leader.addTraffic(traffic());
        Collections.swap(replicas, 0, replicas.indexOf(leader));
    }

    Optional<Move> change() {
        List<Integer> ids = replicas.stream().map(BrokerDraft::id).toList();
        // A leadership that was handed on and has come back leaves only the followers in another order.
        return ids.getFirst().equals(before.replicas().getFirst())
                        && before.replicas().containsAll(ids)
                ? Optional.empty()
                : Optional.of(new Move(name(), before.replicas(), ids, bytes()));
    }
}
