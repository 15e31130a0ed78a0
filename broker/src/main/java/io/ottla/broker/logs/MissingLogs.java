package io.ottla.broker.logs;

import io.ottla.broker.partition.ClusterView;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDirs;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of partitions that had a log on this broker before its last stop, and have none at the start. They get new,
 * empty logs, as in Kafka. The old records may still be in a data folder that {@code log.dirs} no longer names, and the
 * warning says how to get them back. Partitions that were assigned to this broker while it was down never had a log
 * here, and cause no warning.
 */
final class MissingLogs {
    private static final Logger LOG = LoggerFactory.getLogger(MissingLogs.class);

    private MissingLogs() {}

    /**
     * Call this after the search for existing logs, and before new logs are created.
     *
     * @param beforeStop the topics that the broker knew when it last stopped
     */
    static void warn(LogDirs dirs, ClusterView view, TopicsImage beforeStop) {
        List<TopicPartition> missing = new ArrayList<>();
        for (TopicImage topic : view.image().topics().all()) {
            topic.partitions().forEach((id, registration) -> {
                TopicPartition name = new TopicPartition(topic.name(), id);
                if (view.hosts(registration)
                        && view.hosts(beforeStop.partition(topic.id(), id))
                        && dirs.dirOf(name).isEmpty()) {
                    missing.add(name);
                }
            });
        }
        if (!missing.isEmpty()) {
            LOG.warn(
                    "Found no log for {} partitions, such as {}. They begin again without records, unless other"
                            + " replicas have them. If log.dirs named another data folder before, the old records are"
                            + " there: stop the broker, delete the new folders of these partitions, and add that data"
                            + " folder to log.dirs again. If a partition then has no leader, elect this broker by an"
                            + " unclean election before you start the other replicas",
                    missing.size(),
                    missing.getFirst());
        }
    }
}
