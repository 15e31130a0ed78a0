package io.ottla.broker.cli;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.SettingsException;
import io.ottla.storage.dirs.MetaProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the folders of {@code ottla start} and {@code ottla cluster} apart. A broker would take a cluster's {@code node-1}
 * for a partition of an unknown topic, and set it aside.
 */
final class FolderKinds {
    private FolderKinds() {}

    /** @throws BrokerStartException if the folder holds nodes of {@code ottla cluster} */
    static void checkForBroker(Path folder) {
        List<String> nodes = nodesIn(folder);
        if (!nodes.isEmpty()) {
            String otherwise = isFormatted(folder)
                    ? "move " + String.join(", ", nodes) + " out of it to start the single broker that it holds too"
                    : "give another folder by --data";
            throw new BrokerStartException(
                    folder + " holds a cluster; start that by 'ottla cluster --data " + folder + "', or " + otherwise,
                    null);
        }
    }

    /** @throws SettingsException if a new cluster would begin in the data folder of a broker */
    static void checkForCluster(Path folder) {
        if (isFormatted(folder) && nodesIn(folder).isEmpty()) {
            throw new SettingsException(
                    folder + " holds the data of a single broker; start that by 'ottla start --data " + folder
                            + "', or give another folder by --data");
        }
    }

    private static List<String> nodesIn(Path folder) {
        List<String> names = new ArrayList<>();
        for (int id = 1; id <= LocalCluster.NODES_MAX; id++) {
            String name = "node-" + id;
            if (isFormatted(folder.resolve(name).resolve(LocalNode.DATA))) {
                names.add(name);
            }
        }
        return names;
    }

    private static boolean isFormatted(Path folder) {
        return Files.exists(folder.resolve(MetaProperties.FILE_NAME));
    }
}
