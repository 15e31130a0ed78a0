package io.ottla.compat.process;

import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The encryption and logins of a cluster, for all its listeners.
 *
 * @param protocol the name of the listener for clients. Unless {@code ofNodes} maps it, it is the security protocol
 * @param ofNodes the settings of each node for its encryption and logins
 * @param ofClients the settings of a client, apart from the addresses
 * @param formatOptions options of the tool that formats the nodes' folders
 */
public record NodeSecurity(
        String protocol, Map<String, String> ofNodes, Map<String, Object> ofClients, List<String> formatOptions) {
    /** Nodes without TLS and logins. */
    public static final NodeSecurity NONE = new NodeSecurity("PLAINTEXT", Map.of(), Map.of(), List.of());

    private static final String TLS_AND_LOGIN = "SASL_SSL";
    private static final String SCRAM = "SCRAM-SHA-512";
    private static final String PLAIN = "PLAIN";
    public static final String USER = "node";
    public static final String PASSWORD = "node-secret";
    private static final String LOGIN = " required username=\"" + USER + "\" password=\"" + PASSWORD + "\"";
    private static final Map<String, String> JAAS = Map.of(
            SCRAM,
            "org.apache.kafka.common.security.scram.ScramLoginModule" + LOGIN + ";",
            PLAIN,
            "org.apache.kafka.common.security.plain.PlainLoginModule" + LOGIN + " user_" + USER + "=\"" + PASSWORD
                    + "\";");
    private static final Duration MADE_WITHIN = Duration.ofMinutes(2);

    /**
     * TLS and SCRAM-SHA-512 on all listeners. Controllers also show each other their certificates.
     *
     * <p>If one of the nodes runs Kafka, controllers log in by PLAIN. Kafka's controllers know the users of SCRAM only
     * after an election, but the election needs logins already.
     *
     * @param folder the folder for the certificates
     * @param hosts the nodes' addresses, unless they are on loopback
     */
    public static NodeSecurity strictest(Path folder, List<TargetKind> kinds, String... hosts) {
        Path authority = folder.resolve("ca.pem");
        makeCertificates(folder, hosts);
        String ofControllers = kinds.contains(TargetKind.REFERENCE) ? PLAIN : SCRAM;
        Map<String, String> ofNodes = new HashMap<>(Map.of(
                "listener.security.protocol.map",
                TLS_AND_LOGIN + ":" + TLS_AND_LOGIN + ",CONTROLLER:" + TLS_AND_LOGIN,
                "security.inter.broker.protocol",
                TLS_AND_LOGIN,
                "sasl.mechanism.inter.broker.protocol",
                SCRAM,
                "sasl.mechanism.controller.protocol",
                ofControllers,
                "listener.name.controller.ssl.client.auth",
                "required",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                folder.resolve("broker.pem").toString(),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.toString()));
        ofNodes.putAll(logins("sasl_ssl", SCRAM));
        ofNodes.putAll(logins("controller", ofControllers));
        Map<String, Object> ofClients = Map.of(
                "security.protocol",
                TLS_AND_LOGIN,
                "sasl.mechanism",
                SCRAM,
                "sasl.jaas.config",
                JAAS.get(SCRAM),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                authority.toString());
        String user = SCRAM + "=[name=" + USER + ",password=" + PASSWORD + "]";
        return new NodeSecurity(TLS_AND_LOGIN, ofNodes, ofClients, List.of("--add-scram", user));
    }

    /** The same with an authorizer. The user of the nodes and of {@link #client} may do everything. */
    public NodeSecurity withAcls() {
        Map<String, String> more = new HashMap<>(ofNodes);
        more.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        more.put("super.users", "User:" + USER);
        return new NodeSecurity(protocol, more, ofClients, formatOptions);
    }

    /** A copy in which controllers prove themselves by their logins alone. */
    public NodeSecurity withoutClientCertificates() {
        Map<String, String> fewer = new HashMap<>(ofNodes);
        fewer.keySet().removeIf(key -> key.endsWith("ssl.client.auth"));
        return new NodeSecurity(protocol, fewer, ofClients, formatOptions);
    }

    private static Map<String, String> logins(String listener, String mechanism) {
        String prefix = "listener.name." + listener + ".";
        return Map.of(
                prefix + "sasl.enabled.mechanisms",
                mechanism,
                prefix + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
                JAAS.get(mechanism));
    }

    private static void makeCertificates(Path folder, String... hosts) {
        List<String> command = Founding.BY_OTTLA.command(List.of("certificates", "--output", folder.toString()));
        for (String host : hosts) {
            command.add("--host=" + host);
        }
        ToolResult result = ToolProcess.run(command, null, MADE_WITHIN);
        if (result.exitCode() != 0) {
            throw new AssertionError("cannot make certificates: " + result);
        }
    }

    /** Adds the settings of this security to those of a node. */
    public TargetSettings secure(TargetSettings node) {
        return node.with(ofNodes);
    }

    /** The settings by which a client connects to these addresses. */
    public Map<String, Object> client(String bootstrap) {
        Map<String, Object> settings = new HashMap<>(ofClients);
        settings.put("bootstrap.servers", bootstrap);
        return settings;
    }
}
