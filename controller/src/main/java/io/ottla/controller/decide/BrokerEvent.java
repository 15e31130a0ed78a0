package io.ottla.controller.decide;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.io.Uuid;
import java.util.Set;
import java.util.TreeSet;

/** A change of a broker, as its partitions see it. The image does not show the change yet. */
sealed interface BrokerEvent {
    int brokerId();

    /** Tells if the event may change this partition, which is one of the broker's. */
    boolean concerns(PartitionRegistration partition);

    /** True if the broker's replicas may lead afterwards. Otherwise they leave the in-sync replicas. */
    default boolean mayLead() {
        return false;
    }

    /** Tells if the event takes this broker out of the in-sync replicas. */
    default boolean removes(int id) {
        return id == brokerId() && !mayLead();
    }

    /** The replicas that may have lost committed records. */
    default ReplicaList doubted() {
        return ReplicaList.EMPTY;
    }

    /** The event for a partition that this one would leave without a leader. */
    default BrokerEvent asLastResort(PartitionRegistration partition) {
        return this;
    }

    /** The broker is unfenced. */
    record Comes(int brokerId) implements BrokerEvent {
        @Override
        public boolean concerns(PartitionRegistration partition) {
            return !partition.hasLeader();
        }

        @Override
        public boolean mayLead() {
            return true;
        }
    }

    /**
     * The broker must stop leading, and keeps its records. Partitions without a leader stay as they are, so that the
     * broker may lead them when it returns.
     *
     * @param alsoLost other brokers that go in the same moment. They leave this broker's partitions in the same records
     */
    record Goes(int brokerId, Set<Integer> alsoLost) implements BrokerEvent {
        @Override
        public boolean removes(int id) {
            return id == brokerId || alsoLost.contains(id);
        }

        /** As in Kafka, a lost broker with all records may lead until its own fence, since it may return before that. */
        @Override
        public BrokerEvent asLastResort(PartitionRegistration partition) {
            Set<Integer> others = new TreeSet<>(alsoLost);
            others.removeIf(
                    id -> partition.isr().contains(id) || partition.elr().contains(id));
            return new Goes(brokerId, others);
        }

        @Override
        public boolean concerns(PartitionRegistration partition) {
            return partition.hasLeader() && partition.isr().contains(brokerId);
        }
    }

    /** The broker begins a controlled shutdown. Unlike after {@link Goes}, its leaders can still hand over. */
    record Stops(int brokerId) implements BrokerEvent {
        @Override
        public boolean concerns(PartitionRegistration partition) {
            return partition.hasLeader() && partition.isr().contains(brokerId);
        }
    }

    /** The broker is removed from the cluster. */
    record Removed(int brokerId) implements BrokerEvent {
        @Override
        public boolean concerns(PartitionRegistration partition) {
            return partition.isr().contains(brokerId) || partition.elr().contains(brokerId);
        }
    }

    /** The broker registers after a crash, or after another loss of records. */
    record Crashed(int brokerId) implements BrokerEvent {
        @Override
        public boolean concerns(PartitionRegistration partition) {
            return partition.isr().contains(brokerId) || partition.elr().contains(brokerId);
        }

        @Override
        public ReplicaList doubted() {
            return ReplicaList.of(brokerId);
        }
    }

    /** One of the broker's data folders has failed. */
    record FolderFailed(int brokerId, Uuid directory) implements BrokerEvent {
        @Override
        public boolean concerns(PartitionRegistration partition) {
            return partition.replicas().contains(brokerId)
                    && partition.directoryOf(brokerId).equals(directory);
        }
    }
}
