package io.ottla.examples.bugs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;

/** Collects orders, and packs them when the van comes. */
final class Packer implements ConsumerRebalanceListener {
    enum Commit {
        /** The bug: the orders count as done while they only lie in memory. */
        WHEN_COLLECTED,
        WHEN_PACKED
    }

    private final Consumer<String, String> consumer;
    private final Commit commit;
    private final List<String> collected = new ArrayList<>();

    Packer(Consumer<String, String> consumer, Commit commit) {
        this.consumer = consumer;
        this.commit = commit;
        consumer.subscribe(List.of("orders"), this);
    }

    /** Polls once, and returns the orders that wait. */
    List<String> collect() {
        var orders = consumer.poll(Duration.ofMillis(50));
        orders.forEach(order -> collected.add(order.value()));
        if (commit == Commit.WHEN_COLLECTED && !orders.isEmpty()) {
            consumer.commitSync();
        }
        return List.copyOf(collected);
    }

    List<String> pack() {
        List<String> packed = List.copyOf(collected);
        collected.clear();
        consumer.commitSync();
        return packed;
    }

    /** Leaves the waiting orders to the partitions' next owner. */
    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        collected.clear();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
}
