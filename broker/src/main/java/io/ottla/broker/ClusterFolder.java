package io.ottla.broker;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FormatSettings;
import io.ottla.broker.config.Settings;
import io.ottla.broker.format.FirstVoters;
import io.ottla.broker.format.FolderFormat;
import io.ottla.broker.format.FormatOptions;
import io.ottla.storage.dirs.DataFolderException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Formats the empty data folder of a node whose settings name other nodes. */
final class ClusterFolder {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFolder.class);

    private ClusterFolder() {}

    /**
     * Formats the folder if the settings have the cluster's id and, for a controller, the voters. Kafka's container
     * images do the same.
     *
     * <p>Without these settings, the start fails. The folder may be a new disk for a node of a running cluster.
     * Formatting it could create a second cluster.
     */
    static void format(Node node) throws DataFolderException, IOException {
        Settings settings = node.settings();
        Path folder = settings.storage().metadataLogDir();
        boolean knowsVoters = !settings.controller().quorum().voters().isEmpty()
                || !settings.node().isController();
        if (settings.node().newClusterId().isEmpty() || !knowsVoters) {
            throw new DataFolderException("The data folder " + folder
                    + " is missing or empty, and the settings name other nodes. Run 'ottla format' first, with the same"
                    + " cluster id on all nodes. If a node has data already, take the cluster.id in its"
                    + " meta.properties");
        }
        FormatOptions options = new FormatOptions(
                folder,
                settings.node().newClusterId().get(),
                new FirstVoters.BySettings(),
                Map.of(),
                Optional.empty(),
                true);
        new FolderFormat(options, formatSettings(settings), node.random())
                .run(node.disk(), node.clockMs().getAsLong(), LOG::info);
    }

    private static FormatSettings formatSettings(Settings settings) {
        return new FormatSettings(
                settings.node().nodeId(),
                true,
                settings.node().isController(),
                !settings.controller().quorum().voters().isEmpty(),
                settings.controller().quorum().listenerName(),
                new Endpoint("localhost", 0),
                settings.storage().logDirs(),
                settings.storage().metadataLogDir(),
                List.of());
    }
}
