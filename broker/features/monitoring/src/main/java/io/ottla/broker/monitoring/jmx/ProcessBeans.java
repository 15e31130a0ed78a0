package io.ottla.broker.monitoring.jmx;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The beans about the program and its process. */
final class ProcessBeans {
    private static final String APP_INFO = "kafka.server:type=app-info";

    private static final Path IO = Path.of("/proc/self/io");
    /** Kafka's word for a fact that its build has not recorded. */
    private static final String UNKNOWN = "unknown";

    private static final String VERSION = Optional.ofNullable(
                    ProcessBeans.class.getPackage().getImplementationVersion())
            .orElse(UNKNOWN);

    private ProcessBeans() {}

    static Bean<?> appInfo(long startMs) {
        return new Shape<Long>()
                .with("version", start -> VERSION)
                .with("commit-id", start -> UNKNOWN)
                .with("start-time-ms", start -> start)
                .bean(APP_INFO, startMs);
    }

    static Bean<?> appInfo(int nodeId, long startMs) {
        return new Shape<Long>()
                .with("Version", String.class, start -> VERSION)
                .with("CommitId", String.class, start -> UNKNOWN)
                .with("StartTimeMs", Long.class, start -> start)
                .bean(APP_INFO + ",id=" + nodeId, startMs);
    }

    /** @param type Kafka's name for one of the node's roles */
    static List<Bean<?>> ofRole(String type, String clusterId) {
        String prefix = "kafka.server:type=" + type + ",name=";
        List<Bean<?>> beans = new ArrayList<>();
        beans.add(Bean.gauge(prefix + "ClusterId", () -> clusterId));
        if (Files.isReadable(IO)) {
            beans.add(Bean.gauge(prefix + "linux-disk-read-bytes", () -> io("read_bytes:")));
            beans.add(Bean.gauge(prefix + "linux-disk-write-bytes", () -> io("write_bytes:")));
        }
        return beans;
    }

    /** One of the kernel's counts for this process; -1 if it cannot be read. */
    private static long io(String label) {
        try {
            return Files.readAllLines(IO).stream()
                    .filter(line -> line.startsWith(label))
                    .mapToLong(line ->
                            Long.parseLong(line.substring(label.length()).strip()))
                    .findFirst()
                    .orElse(-1);
        } catch (IOException e) {
            return -1;
        }
    }
}
