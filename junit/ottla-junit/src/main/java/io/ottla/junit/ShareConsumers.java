package io.ottla.junit;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;

/** Creates share consumers. Only tests that ask for one load this class, since older client libraries lack its types. */
final class ShareConsumers {
    private static final String START = "share.auto.offset.reset";

    private ShareConsumers() {}

    /** Creates a consumer whose group begins at the first record, unless the test has configured another start. */
    static AutoCloseable create(Properties properties) {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, properties.getProperty("group.id"));
        String task = "set " + START + " of the group " + group.name();
        Properties connection = new Properties();
        connection.putAll(properties);
        connection.keySet().retainAll(AdminClientConfig.configNames());
        try (Admin admin = Admin.create(connection)) {
            ConfigEntry start = StockClients.await(
                            admin.describeConfigs(List.of(group)).all(), task)
                    .get(group)
                    .get(START);
            if (start.isDefault()) {
                var earliest = new AlterConfigOp(new ConfigEntry(START, "earliest"), AlterConfigOp.OpType.SET);
                StockClients.await(
                        admin.incrementalAlterConfigs(Map.of(group, List.of(earliest)))
                                .all(),
                        task);
            }
        }
        return new KafkaShareConsumer<>(properties);
    }
}
