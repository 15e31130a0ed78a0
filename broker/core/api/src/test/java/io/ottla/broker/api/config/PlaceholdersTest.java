package io.ottla.broker.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.api.logging.LogLevels;
import io.ottla.broker.coordinator.SingleNode;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.message.AlterConfigsRequest;
import io.ottla.wire.message.AlterConfigsResponse;
import io.ottla.wire.message.DescribeConfigsRequest;
import io.ottla.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.ottla.wire.message.DescribeConfigsResponse;
import io.ottla.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.ottla.wire.message.IncrementalAlterConfigsRequest;
import io.ottla.wire.message.IncrementalAlterConfigsResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients may set a configuration to a placeholder, such as {@code ${env:PATH}}. Tests that the broker does not replace
 * the placeholder. Otherwise clients could read the broker's files and environment variables.
 */
class PlaceholdersTest {
    private static final byte TOPIC = ConfigResource.Type.TOPIC.id();
    private static final byte BROKER = ConfigResource.Type.BROKER.id();
    private static final byte CLIENT_METRICS = ConfigResource.Type.CLIENT_METRICS.id();

    private final BrokerConfigs file = SingleNode.configs();
    private final DecidingController controller = new DecidingController(file);
    private final ConfigOfThisBroker ofThisBroker = new ConfigOfThisBroker(1, file, controller::image);

    @TempDir
    private Path folder;

    private List<String> placeholders;

    @BeforeEach
    void aFileHoldsAValidValue() throws IOException {
        controller.addTopic("t");
        controller.addBroker(1, "PLAINTEXT");
        Path secret = Files.writeString(folder.resolve("secret"), "key=5000");
        placeholders = List.of("${file:" + secret + ":key}", "${directory:" + folder + ":secret}", "${env:PATH}");
    }

    @Test
    void aPlaceholderIsNoNumber() {
        for (String placeholder : placeholders) {
            for (boolean incremental : new boolean[] {false, true}) {
                assertThat(alter(incremental, TOPIC, "t", "retention.ms", placeholder))
                        .isEqualTo("40 Invalid value " + placeholder
                                + " for configuration retention.ms: Not a number of type LONG");
                assertThat(alter(incremental, BROKER, "1", "log.retention.ms", placeholder))
                        .isEqualTo("42 Invalid value " + placeholder
                                + " for configuration log.retention.ms: Not a number of type LONG");
            }
        }
    }

    @Test
    void aPlaceholderIsDescribedAsItWasSet() {
        String location = "listener.name.plaintext.ssl.truststore.location";
        for (String placeholder : placeholders) {
            for (boolean incremental : new boolean[] {false, true}) {
                assertThat(alter(incremental, BROKER, "1", location, placeholder))
                        .isEqualTo("0 null");
                assertThat(described(BROKER, "1", location)).isEqualTo(placeholder);
                assertThat(alter(incremental, CLIENT_METRICS, "all", "metrics", placeholder))
                        .isEqualTo("0 null");
                assertThat(described(CLIENT_METRICS, "all", "metrics")).isEqualTo(placeholder);
            }
        }
    }

    @Test
    void aClientCannotSetConfigProviders() {
        for (boolean incremental : new boolean[] {false, true}) {
            assertThat(alter(incremental, BROKER, "1", "config.providers", "file"))
                    .isEqualTo("42 config.providers cannot be changed while the broker runs. Edit the broker's file and"
                            + " restart it");
        }
    }

    /** Sets a configuration, and returns the error code and message of the response. */
    private String alter(boolean incremental, byte type, String name, String key, String value) {
        if (incremental) {
            IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest()
                    .resources(List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource()
                            .resourceType(type)
                            .resourceName(name)
                            .configs(List.of(new IncrementalAlterConfigsRequest.AlterableConfig()
                                    .name(key)
                                    .value(value)))));
            var handler = new IncrementalAlterConfigsHandler(controller, ofThisBroker, LogLevels.ofThisProcess());
            var response = Calls.call(handler, 1, request, IncrementalAlterConfigsResponse::read)
                    .responses()
                    .getFirst();
            return response.errorCode() + " " + response.errorMessage();
        }
        AlterConfigsRequest request = new AlterConfigsRequest()
                .resources(List.of(new AlterConfigsRequest.AlterConfigsResource()
                        .resourceType(type)
                        .resourceName(name)
                        .configs(List.of(new AlterConfigsRequest.AlterableConfig()
                                .name(key)
                                .value(value)))));
        var response = Calls.call(
                        new AlterConfigsHandler(controller, ofThisBroker), 2, request, AlterConfigsResponse::read)
                .responses()
                .getFirst();
        return response.errorCode() + " " + response.errorMessage();
    }

    private String described(byte type, String name, String key) {
        DescribeConfigsRequest request = new DescribeConfigsRequest()
                .resources(
                        List.of(new DescribeConfigsResource().resourceType(type).resourceName(name)));
        var handler = new DescribeConfigsHandler(ofThisBroker, LogLevels.ofThisProcess());
        return Calls.call(handler, 4, request, DescribeConfigsResponse::read).results().getFirst().configs().stream()
                .filter(config -> config.name().equals(key))
                .map(DescribeConfigsResourceResult::value)
                .findFirst()
                .orElse("not described");
    }
}
