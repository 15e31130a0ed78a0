package io.ottla.broker.cli.move;

import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.status.ClusterState;
import io.ottla.storage.dirs.MetaProperties;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells if a file describes a node of this cluster as it runs now. */
public record NodeCheck(GivenKeys keys, NodeConfig settings, ClusterState cluster) {

    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(migration(Finding.FILE, keys.values()));
        Stream.concat(
                        settings.storage().logDirs().stream(),
                        Stream.of(settings.storage().metadataLogDir()))
                .distinct()
                .map(folder -> folder.resolve(MetaProperties.FILE_NAME))
                .filter(Files::isReadable)
                .forEach(file -> checkOwner(file, findings));
        // Each file of Kafka names its node.
        if (keys.values().containsKey("node.id") || keys.values().containsKey("broker.id")) {
            checkFolders(findings);
        }
        return findings;
    }

    /** A cluster in the midst of the migration has a metadata.version, but still writes to ZooKeeper. */
    static List<Finding> migration(String subject, Map<String, String> keys) {
        String key = "zookeeper.metadata.migration.enable";
        return keys.getOrDefault(key, "").strip().equalsIgnoreCase("true")
                ? List.of(Finding.obstacle(
                        subject,
                        "the migration from ZooKeeper is not finalised",
                        "Complete it, which ends with removing " + key + " from all nodes."))
                : List.of();
    }

    private void checkOwner(Path file, List<Finding> findings) {
        Map<String, String> stored = PropertiesFile.read(file).values();
        for (var expected : List.of(
                Map.entry("cluster.id", String.valueOf(cluster.clusterId()).strip()),
                Map.entry("node.id", Integer.toString(settings.node().nodeId())))) {
            String found = stored.getOrDefault(expected.getKey(), expected.getValue());
            if (!found.strip().equals(expected.getValue())) {
                findings.add(Finding.obstacle(
                        Finding.FILE,
                        file + " has " + expected.getKey() + "=" + found + ", and not " + expected.getValue(),
                        "Name this node's own file in --config, and its own cluster in --bootstrap-server."));
            }
        }
    }

    private void checkFolders(List<Finding> findings) {
        int id = settings.node().nodeId();
        List<String> running = cluster.broker(id).stream()
                .flatMap(broker -> broker.folders().stream())
                .map(ClusterState.Folder::path)
                .toList();
        List<String> named =
                settings.storage().logDirs().stream().map(Path::toString).toList();
        List<String> lost = running.stream()
                .filter(folder -> !named.contains(normalized(folder)))
                .toList();
        if (!lost.isEmpty()) {
            findings.add(Finding.obstacle(
                    Finding.FILE,
                    "broker " + id + " runs on " + String.join(", ", lost) + ", but Ottla would use "
                            + String.join(", ", named),
                    "Write the broker's log directories into log.dirs, as absolute paths."));
        }
    }

    private static String normalized(String folder) {
        try {
            return Path.of(folder).normalize().toString();
        } catch (InvalidPathException notOfThisMachine) {
            return folder;
        }
    }
}
