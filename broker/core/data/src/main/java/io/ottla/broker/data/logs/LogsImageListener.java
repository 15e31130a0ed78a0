package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.controller.configdef.SharedDefaults;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.ImageDelta;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FutureFolder;
import io.ottla.wire.io.Uuid;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the cluster's metadata image, and opens, deletes and configures this broker's partitions accordingly.
 *
 * <p>Each change has two steps. The thread that delivers the image publishes the new view at once, and tells the open
 * partitions of their leaders or their deletion. The keeper's thread, which owns the data folders, then does the slow work, one change
 * after the other. It repeats the leaders, for logs that were on their way to a shard. Until a partition is open,
 * requests for it can wait in the shard's table.
 */
public final class LogsImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(LogsImageListener.class);

    private final ClusterViews views;
    private final Partitions partitions;
    private final LogFolderOwner logs;
    private final ReplicaMoves moves;
    private final Consumer<ClusterView> onBrokerConfigs;
    private final Executor worker;
    /** The replicas whose logs are kept because of {@link #isBack}, until the image with their return is applied. */
    private final Set<TopicPartition> kept = new HashSet<>();

    /** Counts the removals of each log that its shard has yet to see. It follows nobody, even if its replica returns. */
    private final Map<TopicPartition, Integer> leaving = new ConcurrentHashMap<>();

    /**
     * Creates the follower; {@link #start} gives it the first image.
     *
     * @param onBrokerConfigs called on the keeper's thread with the first view, and whenever this broker's
     *     configuration changes
     * @param worker the keeper's thread, which runs tasks one at a time, in order
     */
    LogsImageListener(
            ClusterViews views,
            Partitions partitions,
            LogFolderOwner logs,
            ReplicaMoves moves,
            Consumer<ClusterView> onBrokerConfigs,
            Executor worker) {
        this.views = views;
        this.partitions = partitions;
        this.logs = logs;
        this.moves = moves;
        this.onBrokerConfigs = onBrokerConfigs;
        this.worker = worker;
    }

    /**
     * Opens the logs of this broker's partitions, and creates those that are missing. Call this once, before
     * {@link #changed}. Completes when all logs are open, or with the error that prevented the start. If a single log
     * cannot be opened, only its partition is offline.
     *
     * @param beforeStop the topics that the broker knew when it last stopped
     * @param deletedTopics the ids of deleted topics. Their remaining logs are deleted
     */
    CompletableFuture<Void> start(ClusterImage image, TopicsImage beforeStop, Supplier<Set<Uuid>> deletedTopics) {
        ClusterView view = views.current().follow(image, ImageDelta.ofAll(image));
        logDifferences(views.current(), view);
        logs.bin().start(view);
        views.publish(view);
        return CompletableFuture.runAsync(
                () -> {
                    onBrokerConfigs.accept(view);
                    List<FutureFolder> unfinished = logs.openFound(view, deletedTopics);
                    moves.resume(unfinished);
                    logs.openAtStart(
                            view, beforeStop, () -> image.topics().all().forEach(topic -> openMissing(topic, view)));
                },
                worker);
    }

    /** Applies a change of the image. One thread calls this, for each change in turn. */
    public void changed(ClusterImage image, ImageDelta delta) {
        ClusterView before = views.current();
        ClusterView after = before.follow(image, delta);
        boolean wasReplaced = views.isReplaced();
        logs.bin().follow(before, after, delta);
        views.publish(after);
        logDifferences(before, after);
        for (ImageDelta.TopicDelta change : delta.topics().values()) {
            if (change instanceof ImageDelta.Changed changed) {
                leadAtOnce(changed, after);
            } else if (change instanceof ImageDelta.Deleted deleted) {
                removeAtOnce(deleted.topic(), after);
            }
        }
        if (!delta.isEmpty()) {
            worker.execute(() -> apply(before, after, delta));
        }
        if ((after.isStopping() && !before.isStopping())
                || views.isReplaced() != wasReplaced
                || after.isMinInSyncAuto() != before.isMinInSyncAuto()
                || !after.defaults().replaced().equals(before.defaults().replaced())) {
            // This also concerns replicas whose partitions are not part of the change.
            worker.execute(() -> configureAll(after));
        }
    }

    private static void logDifferences(ClusterView before, ClusterView after) {
        for (SharedDefaults.Difference difference : after.defaults().differences()) {
            if (!before.defaults().differences().contains(difference)) {
                LOG.warn("This broker has its own default for topics: {}", difference.text());
            }
        }
    }

    /** A leader that a reassignment removes must stop leading as well, though its log is deleted later. */
    private void leadAtOnce(ImageDelta.Changed changed, ClusterView view) {
        for (int partition : changed.partitions()) {
            PartitionRegistration before = changed.before().partition(partition);
            if (view.hosts(before)
                    && (view.hosts(changed.after().partition(partition)) || before.leader() == view.nodeId())) {
                lead(nameOf(changed.after(), partition), changed.after().id());
            }
        }
    }

    /**
     * Takes a deleted topic from the shards, since the keeper's thread may be busy for long. Clients are served
     * meanwhile, and those of a new topic of the same name must not reach the old logs.
     */
    private void removeAtOnce(TopicImage topic, ClusterView view) {
        topic.partitions().forEach((id, partition) -> {
            if (view.hosts(partition)) {
                logs.removeFromShard(nameOf(topic, id), topic.id(), () -> {});
            }
        });
    }

    private void apply(ClusterView before, ClusterView view, ImageDelta delta) {
        logs.status().follow(view);
        // Deletions come first: the change may also create a new topic of the same name.
        delta.topics().forEach((id, change) -> {
            if (change instanceof ImageDelta.Deleted deleted) {
                delete(deleted.topic(), before, view);
            }
        });
        delta.topics().forEach((id, change) -> {
            switch (change) {
                case ImageDelta.Created created -> openMissing(created.topic(), view);
                case ImageDelta.Changed changed -> apply(changed, view);
                case ImageDelta.Deleted deleted -> {
                    // Handled by the first loop.
                }
            }
        });
        configure(view, delta);
        if (delta.features()) {
            logs.status().reportMisplaced();
        }
    }

    private void openMissing(TopicImage topic, ClusterView view) {
        for (Map.Entry<Integer, PartitionRegistration> entry :
                topic.partitions().entrySet()) {
            if (entry.getValue().replicas().contains(view.nodeId())) {
                logs.open(nameOf(topic, entry.getKey()), topic.id(), view);
            }
        }
    }

    private void delete(TopicImage topic, ClusterView before, ClusterView view) {
        partitions.uses().forget(topic.name());
        if (partitions.traffic() != null) {
            partitions.traffic().forget(topic.name());
        }
        for (Map.Entry<Integer, PartitionRegistration> entry :
                topic.partitions().entrySet()) {
            if (entry.getValue().replicas().contains(view.nodeId())) {
                logs.deleteWithTopic(nameOf(topic, entry.getKey()), topic.id(), deleteDelayMs(view, topic), before);
            }
        }
    }

    private void apply(ImageDelta.Changed changed, ClusterView view) {
        for (int partition : changed.partitions()) {
            TopicPartition name = nameOf(changed.after(), partition);
            Uuid topicId = changed.after().id();
            boolean wasHere = view.hosts(changed.before().partition(partition));
            boolean isHere = view.hosts(changed.after().partition(partition));
            if (wasHere && !isHere) {
                // This comes before the look at the newest image. So a shard sees the mark, or this thread the return.
                countLeaving(name, 1);
            }
            if (wasHere && (isHere || isBack(topicId, partition))) {
                if (!isHere) {
                    countLeaving(name, -1);
                    kept.add(name);
                } else if (mustReportFolder(changed, partition, view)
                        || logs.status().replicaDirs().wasAside(topicId, partition)) {
                    logs.status().reportFolder(topicId, partition);
                }
                lead(name, topicId);
            } else if (isHere && kept.remove(name)) {
                // If the folder of a kept log has failed, no empty log may take its place before the next start.
                logs.status().reportFolder(topicId, partition);
            } else if (isHere) {
                logs.open(name, topicId, view);
            } else if (wasHere) {
                logs.delete(name, topicId, deleteDelayMs(view, changed.after()));
                partitions.tableOf(name).shard().sendEvenIfFull(turn -> countLeaving(name, -1));
            }
        }
    }

    private void countLeaving(TopicPartition name, int change) {
        leaving.merge(name, change, (count, added) -> count + added == 0 ? null : count + added);
    }

    /**
     * Tells if the controller must learn the folder of a replica that stays here. It forgets the folder of a replica
     * that a reassignment removes. Another reassignment may have added the replica again in the same change.
     */
    private static boolean mustReportFolder(ImageDelta.Changed changed, int partition, ClusterView view) {
        PartitionRegistration before = changed.before().partition(partition);
        PartitionRegistration after = changed.after().partition(partition);
        return after.directoryOf(view.nodeId()).equals(DirectoryIds.UNASSIGNED)
                && !before.directoryOf(view.nodeId()).equals(DirectoryIds.UNASSIGNED);
    }

    /**
     * Tells if the newest image has a replica here again, although the image that is being applied has none. The
     * replica then keeps its log. It may follow its new leader already, and this leader may count on its records.
     */
    private boolean isBack(Uuid topicId, int partition) {
        ClusterView newest = views.current();
        return newest.hosts(newest.image().topics().partition(topicId, partition));
    }

    /**
     * Passes the newest leadership and settings to a partition, even if an older image is being applied. The shard
     * looks them up when it handles the message. So a partition never returns to an older leadership.
     */
    void lead(TopicPartition name, Uuid topicId) {
        ShardWiring wiring = partitions.wiringOf(name);
        wiring.shard().sendEvenIfFull(turn -> {
            ClusterView newest = views.current();
            PartitionRegistration partition = newest.image().topics().partition(topicId, name.partition());
            if (partition != null) {
                TopicSettings settings = newest.settingsOf(name.topic(), partition);
                Leadership leadership =
                        leaving.containsKey(name) ? views.leaderless(partition) : views.leadershipOf(partition);
                wiring.lifecycle().lead(name, topicId, settings, leadership, turn);
            }
        });
    }

    /** Passes changed settings to the partitions that are open. */
    private void configure(ClusterView view, ImageDelta delta) {
        if (view.brokerChanges(delta)) {
            onBrokerConfigs.accept(view);
            configureAll(view);
            return;
        }
        for (ConfigResource resource : delta.configs()) {
            if (resource.type() == ConfigResource.Type.TOPIC) {
                TopicImage topic = view.image().topics().topic(resource.name());
                if (topic != null) {
                    configure(topic, view);
                }
            }
        }
    }

    private void configureAll(ClusterView view) {
        view.hosted().forEach(each -> lead(each.name(), each.topic().id()));
    }

    private void configure(TopicImage topic, ClusterView view) {
        topic.partitions().forEach((id, partition) -> {
            if (view.hosts(partition)) {
                lead(nameOf(topic, id), topic.id());
            }
        });
    }

    private static long deleteDelayMs(ClusterView view, TopicImage topic) {
        return view.settingsOf(topic.name()).log().fileDeleteDelayMs();
    }

    private static TopicPartition nameOf(TopicImage topic, int partition) {
        return new TopicPartition(topic.name(), partition);
    }
}
