package io.ottla.controller.balance;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A partition with the brokers that the plan gives it so far. */
final class PartitionDraft {
    private final Layout.Partition before;
    private final List<BrokerDraft> replicas = new ArrayList<>();

    PartitionDraft(Layout.Partition before) {
        this.before = before;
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

    boolean mayMove(BrokerDraft from, BrokerDraft to) {
        return !replicas.contains(to) && keepsSpread(from, to) && to.hasRoomFor(this);
    }

    void add(BrokerDraft broker) {
        replicas.add(broker);
        broker.add(this);
    }

    void move(BrokerDraft from, BrokerDraft to) {
        replicas.set(replicas.indexOf(from), to);
        from.remove(this);
        to.add(this);
    }

    void prefer(BrokerDraft leader) {
        Collections.swap(replicas, 0, replicas.indexOf(leader));
    }

    Optional<Move> change() {
        List<Integer> ids = replicas.stream().map(BrokerDraft::id).toList();
        return ids.equals(before.replicas())
                ? Optional.empty()
                : Optional.of(new Move(name(), before.replicas(), ids, bytes()));
    }
}
