package io.ottla.broker.cli.restore;

import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.GroupOffsets;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The place from which a {@link Restore} takes records and groups. The methods are called once each, in this order. */
public interface Source {
    /**
     * A group as the source has saved it.
     *
     * @param settings the group gets those that it lacks
     */
    record Group(String id, boolean isShare, List<Position> positions, Map<String, String> settings) {}

    /**
     * A group's place in one partition.
     *
     * @param saved has the id of the restored topic
     * @param endOffset the offset after the restored records. The log may have grown since
     */
    record Position(GroupOffsets.Offset saved, long endOffset) {
        /** Beyond the restored records, the group would skip the records that are written next. */
        public GroupOffsets.Offset restored() {
            return saved.at(Math.min(saved.next(), endOffset));
        }
    }

    /**
     * Compares what applications need with what the source brings, and what the cluster has and allows. Changes nothing.
     *
     * @param begun the topics that an earlier attempt has created
     */
    TargetStock takeInventory(List<Target> begun) throws IOException, InterruptedException;

    /** Gives the topics their records, and returns those that are complete. Notes a problem for the others. */
    List<Target> fill(List<Target> topics) throws IOException, InterruptedException;

    /** Returns the groups, with their positions in these complete topics. */
    List<Group> groups(List<Target> topics) throws IOException, InterruptedException;

    /** Lets producers write to these topics. Only a source that creates closed topics gets any. */
    default void open(List<Target> topics) throws IOException, InterruptedException {}
}
