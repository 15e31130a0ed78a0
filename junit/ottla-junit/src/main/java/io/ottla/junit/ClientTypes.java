package io.ottla.junit;

import java.util.Set;

/**
 * The types of test parameters for which {@link OttlaExtension} creates a client. They are compared by name, since
 * Kafka's client library may be missing.
 */
final class ClientTypes {
    private static final String PACKAGE = "org.apache.kafka.clients.";
    private static final String SHARE_CONSUMER = PACKAGE + "consumer.ShareConsumer";
    private static final String KAFKA_SHARE_CONSUMER = PACKAGE + "consumer.KafkaShareConsumer";
    private static final Set<String> NAMES = Set.of(
            PACKAGE + "producer.Producer",
            PACKAGE + "producer.KafkaProducer",
            PACKAGE + "consumer.Consumer",
            PACKAGE + "consumer.KafkaConsumer",
            SHARE_CONSUMER,
            KAFKA_SHARE_CONSUMER,
            PACKAGE + "admin.Admin",
            PACKAGE + "admin.AdminClient");

    private ClientTypes() {}

    static boolean isShareConsumer(String typeName) {
        return typeName.equals(SHARE_CONSUMER) || typeName.equals(KAFKA_SHARE_CONSUMER);
    }

    static boolean contain(String typeName) {
        return NAMES.contains(typeName);
    }
}
