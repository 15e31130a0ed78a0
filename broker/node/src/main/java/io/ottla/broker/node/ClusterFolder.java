package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FormatSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeSettings;
import io.ottla.broker.node.format.FirstUser;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.broker.node.format.FolderFormat;
import io.ottla.broker.node.format.FormatOptions;
import io.ottla.broker.part.Node;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.image.SecurityImage;
import io.ottla.storage.dirs.DataFolderException;
import io.ottla.storage.dirs.FoundFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Formats the empty data folder of a node whose settings name other nodes, or the first users. */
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
        NodeConfig settings = node.settings();
        Path folder = settings.storage().metadataLogDir();
        boolean knowsVoters = isStaticVoter(settings) || !settings.node().isController();
        if (settings.node().newClusterId().isEmpty() || !knowsVoters) {
            throw new DataFolderException("The log directory " + folder
                    + " is missing or empty, and the settings name other nodes. If its disk is only unmounted, mount it."
                    + " Run 'ottla format' first if the directory is new, with the same"
                    + " cluster id on all nodes. If a node has data already, take the cluster.id in its"
                    + " meta.properties. To replace a controller's disk, also give --initial-controllers with the present"
                    + " voters and the ids of their log directories");
        }
        write(node, settings.node().newClusterId().get(), new FirstVoters.BySettings());
    }

    /** Formats the folders of a single node with its first users, if all of them are empty. */
    static void formatForUsers(Node node) throws DataFolderException, IOException {
        NodeConfig settings = node.settings();
        boolean isNew = FoundFolders.isEmpty(node.disk(), settings.storage().metadataLogDir());
        for (Path folder : settings.storage().logDirs()) {
            isNew &= FoundFolders.isEmpty(node.disk(), folder);
        }
        if (isNew) {
            write(
                    node,
                    settings.node()
                            .newClusterId()
                            .orElseGet(() -> Ids.random(node.random()).toString()),
                    settings.controller().quorum().voters().isEmpty()
                            ? new FirstVoters.ThisNode()
                            : new FirstVoters.BySettings());
        }
    }

    /** Names the first users that the cluster lacks. It may be older than the settings, or they may have been deleted. */
    static void warnOfMissingUsers(NodeConfig settings, SecurityImage stored) {
        for (NodeSettings.NewUser user : settings.node().newUsers()) {
            String name = user.credentials().user();
            if (!stored.scram()
                    .containsKey(new SecurityImage.ScramUser(user.mechanism().type(), name))) {
                LOG.warn(
                        "User {} cannot log in by {}: KAFKA_CLIENT_USERS and its like add such users only at the first start"
                                + " of the controllers. Add the user by kafka-configs --entity-type users",
                        name,
                        user.mechanism().saslName());
            }
        }
    }

    private static void write(Node node, String clusterId, FirstVoters voters) throws DataFolderException, IOException {
        NodeConfig settings = node.settings();
        List<FirstUser> users = settings.node().newUsers().stream()
                .map(user -> FirstUser.of(user, node.random()))
                .toList();
        FormatOptions options = new FormatOptions(
                settings.storage().metadataLogDir(), clusterId, voters, Map.of(), Optional.empty(), true, users);
        new FolderFormat(options, formatSettings(settings), node.random())
                .run(node.disk(), node.clockMs().getAsLong(), LOG::info);
    }

    private static boolean isStaticVoter(NodeConfig settings) {
        return settings.node().isController()
                && !settings.controller().quorum().voters().isEmpty();
    }

    private static FormatSettings formatSettings(NodeConfig settings) {
        ListenerEndpoint own = ControllerSetup.listeners(settings, List.of()).getFirst();
        return new FormatSettings(
                settings.node().nodeId(),
                true,
                settings.node().isController(),
                !settings.controller().quorum().voters().isEmpty(),
                settings.controller().quorum().listenerName(),
                new Endpoint(own.host(), own.port()),
                settings.storage().logDirs(),
                settings.storage().metadataLogDir(),
                List.of());
    }
}
