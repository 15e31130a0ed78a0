package io.ottla.broker.bin.field;

import io.ottla.controller.configdef.OttlaConfigKeys;
import java.util.List;
import java.util.Map;

/** The topics whose records stay out of the bin. The brokers act on these rules, and the previews tell them. */
public final class Exemptions {
    private static final List<String> ENDINGS_OF_STREAMS =
            List.of("-repartition", "-subscription-registration-topic", "-subscription-response-topic");

    private Exemptions() {}

    public static boolean isInternal(String topic) {
        return topic.startsWith("__");
    }

    public static boolean hasBinOff(Map<String, String> settings) {
        return !Boolean.parseBoolean(
                settings.getOrDefault(OttlaConfigKeys.BIN_ENABLE, "true").strip());
    }

    /** Kafka Streams deletes the records of these topics all the time, as soon as it has processed them. */
    public static boolean isPurgedByStreams(String topic) {
        return ENDINGS_OF_STREAMS.stream().anyMatch(topic::endsWith);
    }
}
