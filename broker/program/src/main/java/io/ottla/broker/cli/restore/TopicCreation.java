package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.transfer.Adjustment;
import io.ottla.broker.transfer.CarriedTopic;
import io.ottla.broker.transfer.CopiedSettings;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.broker.transfer.stock.TimeToRead;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Creates topics with their old ids and settings, and tells where it departs from them. */
record TopicCreation(Target target, RandomGenerator random, Report report) {

    private static final String RETENTION = "retention.ms";
    private static final Map<String, String> KEEP_ALL =
            Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete");

    /** The replicas of a topic whose settings are lost. */
    private static final int USUAL_REPLICAS = 3;

    /** Lets the cluster check the topic, and changes nothing. Empty if an earlier restore has created it. */
    Optional<TargetWriter.Plan> plan(StoredTopic topic) throws IOException, InterruptedException {
        if (target.patiently(() -> exists(topic))) {
            report.say("  It exists already, from an earlier restore, and is not overwritten.");
            return Optional.empty();
        }
        if (topic.partitionCount() == 0) {
            throw new LastingException("the bucket has neither its settings nor a complete segment");
        }
        if (topic.saved().isEmpty()) {
            report.say(
                    "  The bucket lacks its settings. It keeps all records until you set retention.ms and local.retention.ms."
                            + " It had more partitions if the last ones never uploaded.");
        }
        var settings = CopiedSettings.of(
                Way.BUCKET,
                topic.saved().map(SavedTopic::configs).orElse(KEEP_ALL),
                topic.saved().map(SavedTopic::defaults).orElse(Map.of()));
        int replicas = topic.saved().map(SavedTopic::replicationFactor).orElse(USUAL_REPLICAS);

        var carried = new CarriedTopic(
                topic.name(), topic.partitionCount(), replicas, settings, requiredFor(topic), topic.origin(random));
        var plan = target.patiently(() -> unlessTaken(topic, target.writer().plan(carried)));
        if (plan.isPresent() && topic.saved().isPresent()) {
            plan.get().adjustments().forEach(each -> report.say("  " + each.text() + "."));
        }
        return plan;
    }

    void create(StoredTopic topic, TargetWriter.Plan plan) throws IOException, InterruptedException {
        target.patiently(() -> unlessTaken(topic, target.writer().create(plan)));
        report.say("Created " + topic.name() + " with " + Report.count(topic.partitionCount(), "partition") + " and "
                + Report.count(plan.topic().replicas(), "replica") + "."
                + (topic.isTiered()
                        ? ""
                        : " It is EMPTY: it was not tiered, so the bucket has neither its records nor its offsets."));
    }

    private Map<String, String> requiredFor(StoredTopic topic) {
        Map<String, String> required = new TreeMap<>();
        if (topic.isTiered()) {
            required.put(StoredTopic.TIERED, "true");
        }
        if (topic.hasRecords() && topic.saved().isPresent()) {
            SavedTopic saved = topic.saved().get();
            String former =
                    saved.configs().getOrDefault(RETENTION, saved.defaults().getOrDefault(RETENTION, "-1"));
            TimeToRead.retentionMs(former, target.nowMs() - topic.uploadedMs()).ifPresent(raised -> {
                required.put(RETENTION, raised);
                report.say("  " + new Adjustment.RetentionRaised(RETENTION, former).text() + ".");
            });
        }
        return required;
    }

    private boolean exists(StoredTopic topic) throws IOException {
        Optional<MetadataResponseTopic> live = target.topic(topic.name());
        if (live.isPresent() && !live.get().topicId().equals(topic.id())) {
            throw new LastingException(TopicChoice.TAKEN);
        }
        return live.isPresent();
    }

    /** Lets an empty result of the writer pass only if the existing topic is this one. */
    private <T> Optional<T> unlessTaken(StoredTopic topic, Optional<T> result) throws IOException {
        if (result.isEmpty() && !exists(topic)) {
            throw new IOException("the controller has a topic with its name or id");
        }
        return result;
    }
}
