package io.ottla.broker.cli.restore.tier;

import io.ottla.broker.cli.backup.job.Job;
import io.ottla.broker.cli.restore.SourceTopic;
import io.ottla.broker.cli.restore.Target;
import io.ottla.broker.mirror.transfer.Adjustment;
import io.ottla.broker.mirror.transfer.CarriedTopic;
import io.ottla.broker.mirror.transfer.CopiedSettings;
import io.ottla.broker.mirror.transfer.stock.TimeToRead;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Gives a topic of the bucket its old id and settings, and recognises it by this id. */
record BucketTopic(StoredTopic stored, TargetCluster cluster, Job job) implements SourceTopic {
    private static final String RETENTION = "retention.ms";
    private static final Map<String, String> KEEP_ALL =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete");

    @Override
    public String name() {
        return stored.name();
    }

    @Override
    public Blueprint blueprint() {
        Optional<SavedTopic> saved = stored.saved();
        Map<String, String> required = new TreeMap<>();
        List<Adjustment> adjustments = new ArrayList<>();
        if (stored.isTiered()) {
            required.put(StoredTopic.TIERED, "true");
        }
        if (stored.hasRecords() && saved.isPresent()) {
            String former = saved.get()
                    .configs()
                    .getOrDefault(RETENTION, saved.get().defaults().getOrDefault(RETENTION, "-1"));
            TimeToRead.retentionMs(former, job.clock().nowMs() - stored.uploadedMs())
                    .ifPresent(raised -> {
                        required.put(RETENTION, raised);
                        adjustments.add(new Adjustment.RetentionRaised(RETENTION, former));
                    });
        }
        var settings = CopiedSettings.of(
                Way.BUCKET,
                saved.map(SavedTopic::configs).orElse(KEEP_ALL),
                saved.map(SavedTopic::defaults).orElse(Map.of()));
        int replicas = saved.map(SavedTopic::replicationFactor).orElse(0);
        var topic = new CarriedTopic(
                name(), stored.partitionCount(), replicas, settings, required, stored.origin(job.random()));
        return new Blueprint(topic, adjustments, /* isOpen= */ true);
    }

    @Override
    public Optional<Target> findCreated() throws IOException {
        Optional<MetadataResponseTopic> live = cluster.topic(name());
        if (live.isPresent() && !live.get().topicId().equals(stored.id())) {
            throw new LastingException(TopicChoice.TAKEN);
        }
        return live.map(_ -> new Target(name(), stored.id(), /* isOpen= */ true));
    }
}
