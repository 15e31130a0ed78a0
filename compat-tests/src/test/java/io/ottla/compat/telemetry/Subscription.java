package io.ottla.compat.telemetry;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** A subscription to all metrics of some clients, until it is closed. */
final class Subscription implements AutoCloseable {
    private static final ConfigResource RESOURCE = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "pushed");

    private final Target target;
    private final Map<String, String> configs;

    Subscription(Target target, int intervalMs, String match) {
        this.target = target;
        configs = Map.of("metrics", "*", "interval.ms", Integer.toString(intervalMs), "match", match);
        alter(AlterConfigOp.OpType.SET);
    }

    private void alter(AlterConfigOp.OpType type) {
        List<AlterConfigOp> changes = new ArrayList<>();
        configs.forEach((key, value) -> changes.add(new AlterConfigOp(new ConfigEntry(key, value), type)));
        try (Admin admin = Clients.admin(target)) {
            Clients.get(admin.incrementalAlterConfigs(Map.of(RESOURCE, changes)).all());
        }
    }

    @Override
    public void close() {
        alter(AlterConfigOp.OpType.DELETE);
    }
}
