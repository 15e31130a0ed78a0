package io.ottla.broker.console.history;

import io.ottla.broker.status.activity.Activity;
import io.ottla.broker.status.activity.Activity.Usage;
import io.ottla.broker.status.activity.ActivityField;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import org.pcollections.IntTreePMap;

/** For tests: metadata, and the reports of brokers. */
final class Reports {
    private Reports() {}

    /** A topic with one partition on each of these brokers. */
    static TopicImage topic(String name, long id, int... brokers) {
        IntTreePMap<PartitionRegistration> partitions = IntTreePMap.empty();
        for (int broker : brokers) {
            ReplicaList replicas = ReplicaList.of(broker);
            partitions = partitions.plus(
                    partitions.size(), PartitionRegistration.created(replicas, List.of(Uuid.ZERO), replicas));
        }
        return new TopicImage(name, new Uuid(1, id), partitions);
    }

    static TopicsImage image(List<TopicImage> topics) {
        TopicsImage none = TopicsImage.EMPTY;
        var byName = none.byName();
        var byId = none.byId();
        for (TopicImage topic : topics) {
            byName = byName.plus(topic.name(), topic);
            byId = byId.plus(topic.id(), topic);
        }
        return new TopicsImage(byName, byId, none.namesByMetricName(), none.counts(), none.index());
    }

    /** The use of one led partition, whose records have 10 bytes. */
    static Usage led(long sizeBytes, double recordsPerS) {
        return new Usage(1, sizeBytes, recordsPerS, 10 * recordsPerS);
    }

    /** A complete report, as a console reads it from a response. */
    static Activity report(int clusterPartitions, Map<Uuid, Usage> topics, List<Activity.Group> groups) {
        return ActivityField.in(
                        ActivityField.of(new Activity(true, clusterPartitions, topics, Usage.NONE, groups, true)))
                .orElseThrow();
    }
}
