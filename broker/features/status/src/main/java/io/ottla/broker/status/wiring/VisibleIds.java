package io.ottla.broker.status.wiring;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.part.Broker;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.io.Uuid;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the topics that a user may describe. A question has to know them before it waits for its answer. */
final class VisibleIds {
    private VisibleIds() {}

    static Set<Uuid> of(Broker broker, Access access) {
        return broker.partitions().views().current().image().topics().all().stream()
                .filter(topic -> access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name()))
                .map(TopicImage::id)
                .collect(Collectors.toSet());
    }
}
