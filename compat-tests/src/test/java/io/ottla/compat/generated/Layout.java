package io.ottla.compat.generated;

import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nodes of a compared cluster. Each broker has a listener without logins, whose clients are super users, and a listener
 * with logins.
 */
enum Layout {
    /** Node 2 is broker and controller. */
    COMBINED(2, List.of(2)),

    /** Node 1 is the controller, and the nodes 2 and 3 are brokers. Their settings differ from the controller's. */
    DEDICATED(1, List.of(2, 3));

    static final String USER = "alice";
    static final String PASSWORD = "alice-secret";

    private static final String LOGINS = "listener.name.logins.";
    private static final Map<String, String> SECURITY = Map.of(
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGINS:SASL_PLAINTEXT",
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS",
            "delegation.token.secret.key",
            "token-secret");
    private static final Map<String, String> PASSWORDS = Map.of(
            LOGINS + "sasl.enabled.mechanisms",
            "PLAIN,SCRAM-SHA-256",
            LOGINS + "plain.sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required user_" + USER + "=\"" + PASSWORD + "\";",
            LOGINS + "scram-sha-256.sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required;");

    /** @param loginPort of the listener with logins, if the node is a broker */
    record Node(TargetSettings settings, int loginPort) {}

    final int controllerId;
    final List<Integer> brokerIds;

    Layout(int controllerId, List<Integer> brokerIds) {
        this.controllerId = controllerId;
        this.brokerIds = brokerIds;
    }

    /** Makes the settings of all nodes, on free ports. The controller comes first. */
    List<Node> nodesIn(Path folder) {
        TargetSettings first = common(folder, controllerId);
        // A target counts as ready when its "port" responds.
        int controllerPort = this == DEDICATED ? first.port() : first.controllerPort();
        String controller = "CONTROLLER://" + first.host() + ":" + controllerPort;
        Map<String, String> quorum =
                Map.of("controller.quorum.voters", controllerId + "@" + first.host() + ":" + controllerPort);
        if (this == COMBINED) {
            return List.of(broker(first.with(quorum).with("process.roles", "broker,controller"), "," + controller));
        }
        List<Node> nodes = new ArrayList<>();
        TargetSettings dedicated = first.with(quorum)
                .with(settings("controller"))
                .with(Map.of(
                        "process.roles", "controller", "listeners", controller, "advertised.listeners", controller));
        nodes.add(new Node(dedicated, -1));
        for (int id : brokerIds) {
            nodes.add(broker(
                    common(folder, id).with(quorum).with(settings("brokers")).with("process.roles", "broker"), ""));
        }
        return Collections.unmodifiableList(nodes);
    }

    private static TargetSettings common(Path folder, int id) {
        return TargetSettings.in(folder.resolve("node-" + id))
                .with(SECURITY)
                .with(settings("all"))
                .with(Map.of("node.id", Integer.toString(id), "controller.listener.names", "CONTROLLER"));
    }

    private static Node broker(TargetSettings node, String controllerListener) {
        int loginPort = FreePorts.pick();
        String listeners =
                "PLAINTEXT://" + node.host() + ":" + node.port() + ",LOGINS://" + node.host() + ":" + loginPort;
        return new Node(
                node.with(PASSWORDS)
                        .with(Map.of("listeners", listeners + controllerListener, "advertised.listeners", listeners)),
                loginPort);
    }

    private static Map<String, String> settings(String section) {
        Map<String, String> settings = new TreeMap<>();
        Json.resource("/generated/settings.json5")
                .get(section)
                .forEachEntry((key, value) -> settings.put(key, value.asText()));
        return settings;
    }
}
