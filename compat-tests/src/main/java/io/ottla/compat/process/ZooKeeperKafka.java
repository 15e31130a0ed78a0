package io.ottla.compat.process;

import io.ottla.compat.tool.ReferenceJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** An old Kafka, with a ZooKeeper of its own on the controller's port. {@link #end} kills both. For use by one thread. */
public final class ZooKeeperKafka extends BrokerProcess {
    private final ReferenceJvm release;
    private Path propertiesFile;
    private Process zooKeeper;

    public ZooKeeperKafka(ReferenceJvm release, TargetSettings settings) {
        super(settings);
        this.release = release;
    }

    @Override
    public TargetKind kind() {
        return TargetKind.REFERENCE;
    }

    @Override
    public List<String> formatCommand(List<String> arguments) {
        return Founding.BY_KAFKA.command(release, arguments);
    }

    @Override
    void prepare() throws IOException {
        Path folder = settings().workFolder();
        if (zooKeeper == null) {
            Path config = Files.write(
                    folder.resolve("zookeeper.properties"),
                    List.of(
                            "dataDir=" + folder.resolve("zookeeper"),
                            "clientPortAddress=" + settings().host(),
                            "clientPort=" + settings().controllerPort(),
                            "admin.enableServer=false"));
            String main = "org.apache.zookeeper.server.ZooKeeperServerMain";
            zooKeeper = new ProcessBuilder(release.tool(main, List.of(config.toString())))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            folder.resolve("zookeeper.log").toFile()))
                    .start();
        }
        Properties properties = new Properties();
        properties.put("listeners", "PLAINTEXT://" + bootstrap());
        properties.put("zookeeper.connect", settings().host() + ":" + settings().controllerPort());
        properties.put("zookeeper.connection.timeout.ms", "120000");
        properties.put("log.dirs", settings().dataFolder().toString());
        properties.put("log.cleaner.dedupe.buffer.size", "4194304");
        properties.putAll(settings().properties());
        properties.put("broker.id", properties.remove("node.id"));
        propertiesFile = writeProperties(properties);
    }

    @Override
    List<String> command() {
        return release.broker(propertiesFile);
    }

    public void end() {
        close();
        if (zooKeeper != null) {
            zooKeeper.destroyForcibly().onExit().join();
        }
    }
}
