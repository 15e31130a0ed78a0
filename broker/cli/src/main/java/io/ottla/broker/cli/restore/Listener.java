package io.ottla.broker.cli.restore;

import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.broker.peer.client.Topics;

/** Follows a {@link Restore}, so that each command can report it in its own words. */
public interface Listener {
    void topicCreated(Topics.NewTopic topic);

    /** @param stored has the offsets that were written, and those that the group has now */
    void groupRestored(Source.Group group, TargetWriter.Stored stored);

    default void groupsFinished() {}
}
