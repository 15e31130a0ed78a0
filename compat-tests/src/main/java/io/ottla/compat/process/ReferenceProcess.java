package io.ottla.compat.process;

import io.ottla.compat.tool.ReferenceTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/**
 * Apache Kafka, with which the tests compare Ottla. It is started from its jars. A new data folder is formatted first.
 * For use by one thread.
 */
final class ReferenceProcess extends BrokerProcess {
    private static final String CLUSTER_ID = "Y29tcGF0LXRlc3RzLW9uZQ";

    private Path propertiesFile;

    ReferenceProcess(TargetSettings settings) {
        super(settings);
    }

    @Override
    public TargetKind kind() {
        return TargetKind.REFERENCE;
    }

    @Override
    public List<String> formatCommand(List<String> arguments) {
        return Founding.BY_KAFKA.command(settings().referenceJvm(), arguments);
    }

    @Override
    void prepare() throws IOException {
        String client = settings().host() + ":" + settings().port();
        String controller = settings().host() + ":" + settings().controllerPort();
        Properties properties = new Properties();
        properties.put("process.roles", "broker,controller");
        properties.put("listeners", "PLAINTEXT://" + client + ",CONTROLLER://" + controller);
        properties.put("advertised.listeners", "PLAINTEXT://" + client);
        properties.put("controller.listener.names", "CONTROLLER");
        properties.put("controller.quorum.voters", TargetSettings.NODE_ID + "@" + controller);
        properties.put("log.dirs", settings().dataFolder().toString());
        properties.put("log.cleaner.dedupe.buffer.size", "4194304");
        properties.putAll(settings().properties());
        propertiesFile = writeProperties(properties);
        if (!Files.exists(settings().dataFolder().resolve("meta.properties"))) {
            ReferenceTool.format(settings().referenceJvm(), propertiesFile, CLUSTER_ID);
        }
    }

    @Override
    List<String> command() {
        List<String> command = new ArrayList<>(settings().referenceJvm().broker(propertiesFile));
        if (Files.isDirectory(settings().pluginFolder())) {
            int classPath = command.indexOf("-cp") + 1;
            command.set(classPath, command.get(classPath) + ":" + settings().pluginFolder() + "/*");
            // An archive for this class path would be of no use to other tests.
            command.remove("-XX:+AutoCreateSharedArchive");
        }
        String keys = settings().properties().get("sasl.oauthbearer.jwks.endpoint.url");
        if (keys != null) {
            // Kafka fetches the keys that verify tokens only from addresses that this option allows.
            command.add(1, "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + keys);
        }
        return command;
    }
}
