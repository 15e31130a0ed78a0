package io.ottla.broker.cli.restore;

import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.transfer.CarriedTopic;
import io.ottla.broker.transfer.CopiedSettings;
import io.ottla.broker.transfer.TargetWriter;
import io.ottla.controller.configdef.TopicKeyTable.Way;
import io.ottla.storage.remote.SavedTopic;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Creates topics with their old ids and settings, and tells where it departs from them. */
record TopicCreation(Target target, RandomGenerator random, Report report) {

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
        Map<String, String> required = topic.isTiered() ? Map.of(StoredTopic.TIERED, "true") : Map.of();
        var carried = new CarriedTopic(
                topic.name(), topic.partitionCount(), replicas, settings, required, topic.origin(random));
        var plan = target.patiently(() -> unlessTaken(topic, target.writer().plan(carried)));
        if (plan.isPresent() && topic.saved().isPresent()) {
            plan.get().adjustments().forEach(each -> report.say("  " + each.text() + "."));
        }
        return plan;
    }

    void create(StoredTopic topic) throws IOException, InterruptedException {
        Optional<TargetWriter.Plan> plan = plan(topic);
        if (plan.isEmpty()) {
            return;
        }
        target.patiently(() -> unlessTaken(topic, target.writer().create(plan.get())));
        report.say("  Created with " + Report.count(topic.partitionCount(), "partition") + " and "
                + Report.count(plan.get().topic().replicas(), "replica") + "."
                + (topic.isTiered()
                        ? ""
                        : " It is EMPTY: it was not tiered, so the bucket has neither its records nor its offsets."));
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
