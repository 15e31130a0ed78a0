package io.ottla.broker.cluster;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.node.format.FirstUser;
import io.ottla.broker.node.format.FirstVoters;
import io.ottla.broker.node.format.FolderFormat;
import io.ottla.broker.node.format.FormatOptions;
import io.ottla.storage.disk.FileDisk;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.DescribeClusterRequest;
import io.ottla.wire.message.DescribeClusterResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * For tests: a node of a cluster in this JVM, with its own settings file and data folder. Owned by {@link ThreeNodes}.
 */
final class ClusterNode implements AutoCloseable {
    private static final String CLUSTER = "mHe2kCF7SS-2sNbl2XVqRA";
    private static final byte CONTROLLERS = 2;

    final int id;
    final int controllerPort;
    /** The SCRAM users that {@link #format} adds. */
    final List<FirstUser> users = new ArrayList<>();

    private final Path folder;
    private Ottla running;

    ClusterNode(int id, int controllerPort, Path folder) {
        this.id = id;
        this.controllerPort = controllerPort;
        this.folder = folder;
    }

    Path data() {
        return folder.resolve("data");
    }

    private Path config() {
        return folder.resolve("server.properties");
    }

    /** Writes the settings, and adds the node's id and data folder. */
    void configure(Map<String, String> settings) throws IOException {
        Files.createDirectories(folder);
        StringBuilder file = new StringBuilder();
        settings.forEach(
                (key, value) -> file.append(key).append('=').append(value).append('\n'));
        file.append("node.id=").append(id).append('\n');
        file.append("log.dirs=").append(data()).append('\n');
        Files.writeString(config(), file);
    }

    void format(FirstVoters voters) throws Exception {
        FormatOptions options = new FormatOptions(config(), CLUSTER, voters, Map.of(), Optional.empty(), false, users);
        new FolderFormat(options, new Random(id)).run(new FileDisk(), 1_000, line -> {});
    }

    void start() {
        running = Ottla.start(SettingsBridge.wrap(
                NodeConfigs.builder(PropertiesFile.read(config())).build()));
    }

    /** Starts without {@link #format}. The broker itself formats its empty data folder. */
    void startNew() {
        running = Ottla.start(SettingsBridge.wrap(NodeConfigs.builder(PropertiesFile.read(config()))
                .newClusterId(CLUSTER)
                .build()));
    }

    /** Asks the controller listener for the node that leads the quorum; -1 if there is none. */
    int leaderId() throws IOException {
        DescribeClusterRequest request = new DescribeClusterRequest().endpointType(CONTROLLERS);
        return ask(controllerPort, ApiKey.DESCRIBE_CLUSTER, 1, request, DescribeClusterResponse::read)
                .controllerId();
    }

    Ottla running() {
        return running;
    }

    /** The address of this node's broker. */
    String bootstrapServers() {
        return running.bootstrapServers();
    }

    /** Sends a request to the broker of this node. */
    <R> R askBroker(ApiKey api, int version, ApiMessage request, Calls.ResponseReader<R> reader) throws IOException {
        return ask(running.endpoints().getFirst().port(), api, version, request, reader);
    }

    private static <R> R ask(int port, ApiKey api, int version, ApiMessage request, Calls.ResponseReader<R> reader)
            throws IOException {
        try (FrameClient client = new FrameClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
            client.send(Calls.request(api, version, 1, request));
            return Calls.response(client.read(), api, version, 1, reader);
        }
    }

    @Override
    public void close() {
        if (running != null) {
            running.close();
        }
    }
}
