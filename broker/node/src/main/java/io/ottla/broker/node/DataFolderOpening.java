package io.ottla.broker.node;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.QuorumSettings;
import io.ottla.broker.part.Node;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.driver.MetadataCheck;
import io.ottla.controller.driver.TieredTopics;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.FoundFolders;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.dirs.OpenRequest;
import io.ottla.storage.dirs.UsedFolders;
import io.ottla.storage.disk.Disk;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Checks the data folders and opens them. A failed check changes no folder. However, an empty metadata folder is
 * formatted before the checks if the settings of the metadata quorum name another node, or if a new cluster gets users.
 */
final class DataFolderOpening {
    private DataFolderOpening() {}

    static LogDirs open(Node node) throws DataFolderException, IOException {
        NodeConfig settings = node.settings();
        Disk disk = node.disk();
        RandomGenerator random = node.random();
        int nodeId = node.id();
        Path metadataFolder = settings.storage().metadataLogDir();
        if (settings.controller().quorum().hasOthers() && FoundFolders.isEmpty(disk, metadataFolder)) {
            ClusterFolder.format(node);
        } else if (!settings.node().newUsers().isEmpty()) {
            ClusterFolder.formatForUsers(node);
        }
        OpenRequest request = new OpenRequest(
                settings.storage().logDirs(),
                metadataFolder,
                nodeId,
                Optional.empty(),
                settings.node()
                        .newClusterId()
                        .orElseGet(() -> Ids.random(random).toString()),
                () -> Ids.random(random),
                folder -> MetadataCheck.directoryIds(disk, folder, nodeId),
                settings.storage().reserve());
        try (FoundFolders found = FoundFolders.find(disk, request)) {
            UsedFolders used = new UsedFolders(disk, request);
            // A cluster id in the settings stands for 'ottla format', as in Kafka's container images.
            if (settings.node().newClusterId().isEmpty()) {
                used.refuseEmptied(found);
            }
            if (!settings.hasRemoteStorage()) {
                refuseTieredLogs(TieredTopics.in(disk, metadataFolder), found);
            }
            MetadataCheck.run(
                    disk,
                    metadataFolder,
                    new MetadataCheck.Traces(found.cleanStopEpochs(), found::topicIds),
                    others(settings, disk),
                    settings.controller().log().acceptedEndOffset());
            found.closeToOthers();
            LogDirs dirs = found.open();
            used.note(dirs);
            return dirs;
        }
    }

    /** The older records of a tiered topic may be in the remote storage only, so its local logs are incomplete. */
    private static void refuseTieredLogs(Map<Uuid, String> tiered, FoundFolders found) throws DataFolderException {
        if (tiered.isEmpty()) {
            return;
        }
        List<String> topics = found.topicIds().values().stream()
                .filter(tiered::containsKey)
                .map(tiered::get)
                .distinct()
                .sorted()
                .toList();
        if (!topics.isEmpty()) {
            throw new DataFolderException("The log directories hold logs of topics with remote.storage.enable=true: "
                    + String.join(", ", topics)
                    + ". Tiered storage is off, so their remote records cannot be served."
                    + " Nothing was changed. Set remote.log.storage.system.enable=true and the rsm.config settings of"
                    + " their bucket. To start without their replicas, give their partitions' directories to"
                    + " 'ottla repair set-aside'");
        }
    }

    private static MetadataCheck.Others others(NodeConfig settings, Disk disk) throws IOException {
        if (!settings.node().isController()) {
            return MetadataCheck.Others.CONTROLLERS;
        }
        QuorumSettings quorum = settings.controller().quorum();
        // A single bootstrap server may be another name of this node.
        boolean isAlone = !quorum.hasOthers()
                || (quorum.joining().bootstrapServers().size() == 1
                        && MetadataCheck.isOnlyVoter(
                                disk,
                                settings.storage().metadataLogDir(),
                                settings.node().nodeId()));
        return isAlone ? MetadataCheck.Others.NONE : MetadataCheck.Others.FELLOW_CONTROLLERS;
    }
}
