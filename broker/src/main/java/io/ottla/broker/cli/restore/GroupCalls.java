package io.ottla.broker.cli.restore;

import io.ottla.storage.remote.SavedOffset;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The requests for the offsets of one group. */
sealed interface GroupCalls permits ConsumerGroupCalls, ShareGroupCalls {

    record Place(Uuid topicId, int partition) {}

    /** The partitions in which the group has an offset. */
    Set<Place> withOffsets() throws IOException;

    /** Sets offsets in one topic. Returns false if the group refuses because it has members. */
    boolean commit(List<SavedOffset> offsets) throws IOException;
}
