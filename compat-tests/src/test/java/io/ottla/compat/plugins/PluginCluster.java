package io.ottla.compat.plugins;

import io.ottla.compat.process.Founders;
import io.ottla.compat.process.Founding;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** For tests: three nodes with logins on both listeners, and with some jars on their class paths. */
record PluginCluster(List<Target> nodes) implements AutoCloseable {
    static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";

    static PluginCluster start(TargetKind kind, Path folder, List<Path> jars, Map<String, String> keys)
            throws IOException {
        List<TargetSettings> all = Stream.of("1", "2", "3")
                .map(id -> TargetSettings.in(folder.resolve(id))
                        .withQuickGroups()
                        .with("node.id", id)
                        .with("listener.security.protocol.map", "OUT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
                        .with("inter.broker.listener.name", "OUT"))
                .toList();
        Founders founders = new Founders(all, Founding.BY_OTTLA, Founders.Quorum.STATIC, List.of());
        PluginCluster cluster = new PluginCluster(new ArrayList<>());
        for (TargetSettings each : all) {
            TargetSettings settings = founders.withAddresses(each, "OUT");
            founders.format(settings);
            for (Path jar : jars) {
                Files.copy(jar, Files.createDirectories(settings.pluginFolder()).resolve(jar.getFileName()));
            }
            for (Map.Entry<String, String> key : keys.entrySet()) {
                settings = settings.with(key.getKey(), key.getValue());
            }
            cluster.nodes.add(kind.create(settings));
        }
        try {
            cluster.nodes.forEach(Target::launch);
            cluster.nodes.forEach(Target::awaitReady);
        } catch (AssertionError e) {
            cluster.close();
            throw e;
        }
        return cluster;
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
                nodes.getFirst().bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                jaas));
    }

    @Override
    public void close() {
        nodes.forEach(Target::close);
    }
}
