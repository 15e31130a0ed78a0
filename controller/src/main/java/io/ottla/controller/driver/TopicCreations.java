package io.ottla.controller.driver;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.record.MetadataVisitor;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.RegisterBrokerRecord;
import io.ottla.wire.record.metadata.TopicRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out from the segments of a metadata log when topics were created, and whether one broker was fenced then. */
public final class TopicCreations implements MetadataVisitor {
    private final Set<Uuid> topicIds;
    private final int brokerId;
    private final Map<Uuid, Creation> found = new HashMap<>();

    /** The topics of the present batch, whose time is known only at its end. */
    private final List<Uuid> created = new ArrayList<>();

    /** The topics that were created in the broker's present absence. */
    private final List<Uuid> missed = new ArrayList<>();

    /** False until the log tells otherwise. */
    private boolean isFenced;

    /** @param timeMs that of the creation; or of the broker's return, if it has missed the creation and is back */
    public record Creation(long timeMs, boolean wasMissed) {}

    TopicCreations(Set<Uuid> topicIds, int brokerId) {
        this.topicIds = topicIds;
        this.brokerId = brokerId;
    }

    Map<Uuid, Creation> found() {
        return found;
    }

    @Override
    public void control(ControlType type, ByteBuffer value, long offset) {
        // Control records tell nothing of topics or brokers.
    }

    @Override
    public void record(VersionedRecord record, long offset) {
        ApiMessage message = record.message();
        if (message instanceof TopicRecord topic && topicIds.contains(topic.topicId())) {
            created.add(topic.topicId());
        } else if (message instanceof RegisterBrokerRecord broker && broker.brokerId() == brokerId) {
            isFenced = broker.fenced();
        } else if (message instanceof BrokerRegistrationChangeRecord change && change.brokerId() == brokerId) {
            isFenced = change.fenced() == BrokerRegistration.FENCE
                    || (isFenced && change.fenced() != BrokerRegistration.UNFENCE);
        }
    }

    @Override
    public void batchEnd(long lastOffset, int leaderEpoch, long maxTimestamp) {
        created.forEach(topicId -> found.put(topicId, new Creation(maxTimestamp, isFenced)));
        if (isFenced) {
            missed.addAll(created);
        } else {
            missed.forEach(topicId -> found.put(topicId, new Creation(maxTimestamp, true)));
            missed.clear();
        }
        created.clear();
    }
}
