package io.ottla.broker.testing.fault;

import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;

/** A topic in a message, which has either its name or its id. */
public record TopicName(String name, Uuid id) {
    /** The name; null for an unknown id. */
    public String in(TopicsImage topics) {
        if (name != null && !name.isEmpty()) {
            return name;
        }
        TopicImage topic = topics.topic(id);
        return topic == null ? null : topic.name();
    }
}
