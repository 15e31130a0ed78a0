package io.ottla.broker.cli;

import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.driver.StoredMetadata;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.MetaProperties;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.dirs.StoppedFolder;
import io.ottla.storage.dirs.StrayLog;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the adoptions of one {@code ottla repair adopt}, and changes nothing. A stray log may replace a partition's log
 * only if no other replica and no bucket can have other records at its offsets. A log that was just set aside may
 * always be put back. The node's own copy of the metadata decides.
 */
final class Adoptions {
    static final String LOG_DIRS = "--log-dirs";

    private static final String NAME_ALL =
            "; name all of the node's log.dirs, and its metadata.log.dir, by " + LOG_DIRS + " FOLDER,FOLDER";
    private static final int NAME_LENGTH_MAX = 255;

    private final Disk disk;
    private final List<Path> logDirs;
    private final Map<Path, Optional<ClusterImage>> images = new HashMap<>();
    private final Set<Place> planned = new HashSet<>();

    /**
     * @param holders the data folders with a log that the stray one replaces
     * @param keepsTopicId true for a log of the present topic. After a kill, only its id shows that it may be put back
     */
    record Plan(List<Path> holders, int leaderEpochMax, boolean keepsTopicId) {}

    private record Place(int nodeId, TopicPartition partition) {}

    /** @param logDirs the node's data folders; none if a stray log's own is the only one */
    Adoptions(Disk disk, List<Path> logDirs) {
        this.disk = disk;
        this.logDirs = logDirs;
    }

    /** @throws IOException when the adoption is unsafe or useless; the message says what to do */
    Plan plan(StrayLog stray, TopicPartition partition) throws IOException {
        if (stray.folder().getFileName().toString().length() >= NAME_LENGTH_MAX) {
            throw new IOException("its name may lack the end of the topic's; rename it to TOPIC-PARTITION.0-stray");
        }
        MetaProperties owner = StoppedFolder.ownerOf(disk, stray.folder().getParent());
        if (!planned.add(new Place(owner.nodeId(), partition))) {
            throw new IOException("another of the directories is a log of " + partition + " too; choose one");
        }
        Set<Path> folders = foldersOf(owner, stray.folder().getParent());
        List<Path> holders = new ArrayList<>();
        for (Path folder : folders) {
            if (disk.exists(folder.resolve(PartitionFolder.nameOf(partition)))) {
                holders.add(folder);
            }
        }
        if (partition.topic().equals(TopicNames.METADATA_LOG)) {
            if (!holders.isEmpty()) {
                throw new IOException("the node has another metadata log, in " + holders.getFirst());
            }
            return new Plan(holders, Integer.MAX_VALUE, false);
        }
        ClusterImage image = metadataIn(folders, owner);
        Optional<Uuid> formerId = stray.topicId();
        Optional<Uuid> putBack = holders.isEmpty() ? formerId : Optional.empty();
        int leaderEpoch = check(image, owner.nodeId(), partition, putBack).leaderEpoch();
        Uuid presentId = image.topics().topic(partition.topic()).id();
        return new Plan(holders, leaderEpoch, formerId.equals(Optional.of(presentId)));
    }

    private Set<Path> foldersOf(MetaProperties owner, Path ofStray) throws IOException {
        Set<Path> folders = new LinkedHashSet<>(List.of(ofStray.toRealPath()));
        for (Path folder : logDirs) {
            MetaProperties other = StoppedFolder.ownerOf(disk, folder);
            if (other.nodeId() != owner.nodeId() || !other.clusterId().equals(owner.clusterId())) {
                throw new IOException(folder + " belongs to another node");
            }
            folders.add(folder.toRealPath());
        }
        return folders;
    }

    private ClusterImage metadataIn(Set<Path> folders, MetaProperties owner) throws IOException {
        for (Path folder : folders) {
            if (!images.containsKey(folder)) {
                images.put(folder, StoredMetadata.in(disk, folder, owner.clusterId()));
            }
        }
        ClusterImage image = folders.stream()
                .flatMap(folder -> images.get(folder).stream())
                .findFirst()
                .orElseThrow(() -> new IOException("found no metadata log in " + folders + NAME_ALL));
        BrokerRegistration broker = image.nodes().broker(owner.nodeId());
        if (logDirs.isEmpty() && broker != null && broker.directories().size() > 1) {
            throw new IOException("the node has several log directories" + NAME_ALL);
        }
        return image;
    }

    /**
     * Returns the partition, if this node may adopt a log for it.
     *
     * @param putBack the id of the stray log's topic, if the node has begun no other log of the partition
     */
    static PartitionRegistration check(ClusterImage image, int nodeId, TopicPartition name, Optional<Uuid> putBack)
            throws IOException {
        PartitionRegistration partition = image.topics().partition(name.topic(), name.partition());
        if (partition == null) {
            throw new IOException("the node knows no partition " + name + ". While it runs, create the topic with its"
                    + " former settings, and that partition on this broker alone (--replica-assignment " + nodeId
                    + ")");
        }
        Uuid topicId = image.topics().topic(name.topic()).id();
        if (partition.replicas().contains(nodeId) && putBack.equals(Optional.of(topicId))) {
            return partition;
        }
        if (!partition.replicas().toList().equals(List.of(nodeId))) {
            throw new IOException(name + " has its replicas on the brokers "
                    + partition.replicas().toList()
                    + ". To replace their records, first leave broker " + nodeId
                    + " as the only replica, by kafka-reassign-partitions");
        }
        String isTiered = image.configs().ofTopic(name.topic()).getOrDefault("remote.storage.enable", "");
        if (Boolean.parseBoolean(isTiered.strip())) {
            throw new IOException("its topic is tiered, so the bucket may have other records at the same offsets."
                    + " Adopt it into a topic without remote.storage.enable");
        }
        return partition;
    }
}
