package io.ottla.broker.cli.restore;

import io.ottla.broker.mirror.transfer.Adjustment;
import io.ottla.broker.mirror.transfer.CarriedTopic;
import io.ottla.broker.mirror.transfer.TargetWriter;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The creation of one topic, in the form that the controller has agreed to. */
record TopicCreation(SourceTopic topic, TargetWriter.Plan plan, boolean isOpen) {
    /** For a source that names no replicas, such as Azure Event Hubs. The topic gets fewer if there is no room. */
    private static final int REPLICAS_IF_UNKNOWN = 3;

    /** Lets the controller check the topic, and changes nothing. Empty if the controller has a topic of that name. */
    static Optional<TopicCreation> plan(TargetWriter writer, SourceTopic topic) throws IOException {
        SourceTopic.Blueprint blueprint = topic.blueprint();
        return writer.plan(withReplicas(blueprint.topic())).map(agreed -> {
            List<Adjustment> adjustments = new ArrayList<>(blueprint.adjustments());
            adjustments.addAll(agreed.adjustments());
            var plan = new TargetWriter.Plan(agreed.topic(), agreed.origin(), adjustments);
            return new TopicCreation(topic, plan, blueprint.isOpen());
        });
    }

    private static CarriedTopic withReplicas(CarriedTopic topic) {
        int replicas = topic.replicas() > 0 ? topic.replicas() : REPLICAS_IF_UNKNOWN;
        return new CarriedTopic(
                topic.name(), topic.partitions(), replicas, topic.settings(), topic.required(), topic.origin());
    }

    String name() {
        return plan.topic().name();
    }

    /** May be repeated, since it also accepts the topic of an attempt whose response was lost. */
    Target create(TargetWriter writer) throws IOException {
        Optional<Uuid> id = writer.create(plan);
        return id.isPresent() ? new Target(name(), id.get(), isOpen) : existing(topic);
    }

    /** Returns a topic that the controller has, if this restore has created it. Fails until the brokers know it too. */
    static Target existing(SourceTopic topic) throws IOException {
        return topic.findCreated()
                .orElseThrow(
                        () -> new IOException("the topic " + topic.name() + " exists, but a broker does not know it"));
    }
}
