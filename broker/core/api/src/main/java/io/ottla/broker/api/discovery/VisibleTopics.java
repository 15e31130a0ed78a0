package io.ottla.broker.api.discovery;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The topics of a Metadata request, divided into those that the client may describe and those that are refused. If a
 * request would create a missing topic, the topic is also refused to a client that may not create topics. A name that
 * the client may not describe is refused even if no such topic exists, so the client does not learn if it exists. An
 * unknown topic id is not refused, but answered as unknown.
 *
 * @param refused the answers for the refused topics
 */
record VisibleTopics(TopicSelection selection, List<MetadataResponseTopic> refused) {

    /** @param createsMissing whether missing topics are created. The client then needs the right to create them */
    static VisibleTopics of(TopicSelection selection, Access access, TopicsImage topics, boolean createsMissing) {
        if (access.isUnlimited()) {
            return new VisibleTopics(selection, List.of());
        }
        return switch (selection) {
            case TopicSelection.All all -> new VisibleTopics(visible(access, topics), List.of());
            case TopicSelection.ByIds byIds -> visible(byIds, access, topics);
            case TopicSelection.ByNames byNames -> visible(byNames, access, topics, createsMissing);
        };
    }

    private static TopicSelection visible(Access access, TopicsImage topics) {
        Set<String> visible = new LinkedHashSet<>();
        for (TopicImage topic : topics.all()) {
            if (access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name())) {
                visible.add(topic.name());
            }
        }
        return new TopicSelection.ByNames(visible);
    }

    private static VisibleTopics visible(TopicSelection.ByIds asked, Access access, TopicsImage topics) {
        Set<Uuid> visible = new LinkedHashSet<>();
        List<MetadataResponseTopic> refused = new ArrayList<>();
        for (Uuid id : asked.ids()) {
            TopicImage topic = topics.topic(id);
            if (topic == null || access.may(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name())) {
                visible.add(id);
            } else {
                refused.add(TopicAnswers.failed(null, id, ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            }
        }
        return new VisibleTopics(new TopicSelection.ByIds(visible), refused);
    }

    private static VisibleTopics visible(
            TopicSelection.ByNames asked, Access access, TopicsImage topics, boolean createsMissing) {
        Set<String> visible = new LinkedHashSet<>();
        List<MetadataResponseTopic> refused = new ArrayList<>();
        boolean mayCreateAll = createsMissing && access.sees(Operation.CREATE);
        for (String name : asked.names()) {
            boolean needsCreation = createsMissing && !mayCreateAll && topics.topic(name) == null;
            if (access.may(Operation.DESCRIBE, ResourceKind.TOPIC, name)
                    && (!needsCreation || access.may(Operation.CREATE, ResourceKind.TOPIC, name))) {
                visible.add(name);
            } else {
                refused.add(TopicAnswers.failed(name, Uuid.ZERO, ErrorCode.TOPIC_AUTHORIZATION_FAILED)
                        .isInternal(InternalTopics.contains(name)));
            }
        }
        return new VisibleTopics(new TopicSelection.ByNames(visible), refused);
    }
}
