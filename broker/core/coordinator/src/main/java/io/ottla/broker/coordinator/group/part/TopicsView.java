package io.ottla.broker.coordinator.group.part;

import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The cluster's topics, as group coordinators need them. Immutable; replaced when the cluster changes. */
public interface TopicsView {

    /** No topics. Used until the coordinator gets its first cluster image. */
    TopicsView NOTHING = new TopicsView() {
        @Override
        public Optional<Topic> byName(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Topic> byId(Uuid id) {
            return Optional.empty();
        }

        @Override
        public Collection<String> names() {
            return List.of();
        }

        @Override
        public long version() {
            return -1;
        }
    };

    Optional<Topic> byName(String name);

    Optional<Topic> byId(Uuid id);

    /** The names of all topics. */
    Collection<String> names();

    /** The offset in the metadata log of the last record that this view includes. */
    long version();

    /** A topic, with the racks of its partitions. */
    interface Topic {
        Uuid id();

        String name();

        int partitionCount();

        /**
         * The racks of the brokers that have the partition, in the order of its replicas. Brokers without a rack are
         * left out.
         */
        List<String> racks(int partition);
    }
}
