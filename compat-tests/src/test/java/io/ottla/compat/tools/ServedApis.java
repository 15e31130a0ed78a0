package io.ottla.compat.tools;

import java.util.List;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** The APIs that Kafka offers by default, as its own code lists them: stable versions, and no client metrics. */
final class ServedApis {
    private ServedApis() {}

    static List<ApiVersion> at(ListenerType listener) {
        return List.copyOf(ApiVersionsResponse.filterApis(listener, false, false));
    }

    /** The APIs of a broker as {@code kafka-broker-api-versions} prints them, such as {@code Fetch(1): 4 to 18}. */
    static List<String> printed() {
        return at(ListenerType.BROKER).stream()
                .map(api -> ApiKeys.forId(api.apiKey()).name + "(" + api.apiKey() + "): " + api.minVersion()
                        + (api.maxVersion() > api.minVersion() ? " to " + api.maxVersion() : ""))
                .toList();
    }
}
