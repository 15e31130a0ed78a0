package io.ottla.compat.plugins;

import io.ottla.compat.process.Founding;
import io.ottla.compat.process.NodeSecurity;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Quorum;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** For tests: three nodes with logins on both listeners, and with some jars on their class paths. */
record PluginCluster(ProcessCluster processes) implements AutoCloseable {
    static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";

    /** The mechanisms are not set here, since they need the plug-ins, which the format tool lacks. */
    private static final NodeSecurity LOGINS = new NodeSecurity(
            "OUT",
            Map.of(
                    "listener.security.protocol.map", "OUT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
                    "inter.broker.listener.name", "OUT"),
            Map.of(),
            List.of());

    static PluginCluster start(TargetKind kind, Path folder, List<Path> jars, Map<String, String> keys)
            throws IOException {
        ProcessCluster cluster = ProcessCluster.in(folder)
                .kind(kind)
                .formattedBy(Founding.BY_OTTLA)
                .quorum(Quorum.STATIC)
                .security(LOGINS)
                .configure(TargetSettings::withQuickGroups)
                .create();
        try {
            cluster.format();
            for (int id : cluster.ids()) {
                TargetSettings settings = cluster.node(id).settings();
                for (Path jar : jars) {
                    Files.copy(
                            jar,
                            Files.createDirectories(settings.pluginFolder()).resolve(jar.getFileName()));
                }
                cluster.configure(id, settings.with(keys));
            }
            cluster.start();
            return new PluginCluster(cluster);
        } catch (IOException | RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    /** The keys by which nodes and clients log in with tokens. */
    static Map<String, String> tokenKeys(String serverHandler, String loginHandler, String options) {
        Map<String, String> keys = new HashMap<>();
        keys.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        keys.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        keys.put("sasl.mechanism.controller.protocol", "OAUTHBEARER");
        for (String listener : List.of("out", "controller")) {
            String prefix = "listener.name." + listener + ".oauthbearer.sasl.";
            keys.put(prefix + "server.callback.handler.class", serverHandler);
            keys.put(prefix + "login.callback.handler.class", loginHandler);
            keys.put(prefix + "jaas.config", OAUTH + options + ";");
        }
        return keys;
    }

    Map<String, Object> client(String mechanism, String jaas) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                processes.node(1).bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                jaas));
    }

    @Override
    public void close() {
        processes.close();
    }
}
