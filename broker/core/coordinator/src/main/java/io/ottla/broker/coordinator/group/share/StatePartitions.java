package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The partitions for which share coordinators may have a state of one group. A {@link StateJob} is noted here before it
 * begins, so that deleting the group leaves no state behind. Immutable.
 *
 * @param initializing a job was begun for them, and has not succeeded so far
 * @param initialized they have a state, and may be assigned
 * @param deleting the topics whose states may be deleted in part
 */
record StatePartitions(PartitionSet initializing, PartitionSet initialized, SortedSet<Uuid> deleting) {
    static final StatePartitions NONE =
            new StatePartitions(PartitionSet.EMPTY, PartitionSet.EMPTY, Collections.emptySortedSet());

    SortedSet<Uuid> topics() {
        SortedSet<Uuid> all = new TreeSet<>(deleting);
        all.addAll(initializing.topics());
        all.addAll(initialized.topics());
        return all;
    }

    StatePartitions withInitializing(PartitionSet begun) {
        return new StatePartitions(initializing.plus(begun), initialized, without(begun.topics()::contains).deleting);
    }

    StatePartitions withInitialized(PartitionSet done) {
        // A topic that was deleted during the job is no longer initializing, and stays forgotten.
        PartitionSet known = done.ofTopics(initializing.topics()::contains);
        return new StatePartitions(initializing.minus(known), initialized.plus(known), deleting);
    }

    StatePartitions withDeleting(Set<Uuid> begun) {
        StatePartitions rest = without(begun::contains);
        SortedSet<Uuid> all = new TreeSet<>(deleting);
        all.addAll(begun);
        return new StatePartitions(rest.initializing, rest.initialized, all);
    }

    StatePartitions without(Predicate<Uuid> topics) {
        SortedSet<Uuid> rest = new TreeSet<>(deleting);
        rest.removeIf(topics);
        return new StatePartitions(initializing.ofTopics(topics.negate()), initialized.ofTopics(topics.negate()), rest);
    }
}
