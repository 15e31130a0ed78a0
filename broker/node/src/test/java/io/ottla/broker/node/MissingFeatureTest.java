package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.part.Feature;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node whose settings use all features still serves if any one feature is taken out of the list. */
@Tag("full")
@Timeout(120)
class MissingFeatureTest {
    private static final int METADATA_BY_NAME = 12;

    @TempDir
    Path folder;

    /** A plug-in that allows all topics. */
    public static final class AnyTopic implements CreateTopicPolicy {
        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void validate(RequestMetadata topic) {}

        @Override
        public void close() {}
    }

    static Stream<String> features() {
        return Features.all().stream().map(MissingFeatureTest::nameOf);
    }

    private static String nameOf(Feature feature) {
        return feature.getClass().getSimpleName();
    }

    @ParameterizedTest
    @MethodSource("features")
    void aRecordIsWrittenAndReadWithout(String missing) throws IOException {
        List<Feature> others = Features.all().stream()
                .filter(feature -> !nameOf(feature).equals(missing))
                .toList();
        List<Throwable> fatal = new CopyOnWriteArrayList<>();
        try (ServerSocket silentSource = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            NodeConfig settings = withAllFeatures(silentSource.getLocalPort());
            try (RunningBroker broker = NodeStart.onRealMachine(
                    settings, fatal::add, machine -> new NodeStart(settings, machine, fatal::add, others).start())) {
                assertThat(writeAndRead(broker.endpoints().getFirst(), "hello")).containsExactly("0:hello");
                assertThat(broker.metricsEndpoint().isEmpty()).isEqualTo(missing.equals("MonitoringFeature"));
                assertThat(broker.consoleEndpoint().isEmpty()).isEqualTo(missing.equals("ConsoleFeature"));
                assertThat(broker.schemaRegistryUrl().isEmpty()).isEqualTo(missing.equals("SchemasFeature"));
                assertThat(broker.restProxyUrl().isEmpty()).isEqualTo(missing.equals("RestFeature"));
            }
        }
        assertThat(fatal).isEmpty();
    }

    private NodeConfig withAllFeatures(int sourcePort) {
        return NodeConfigs.builder()
                .listen("localhost", 0)
                .data(folder.resolve("data"))
                .set("ottla.metrics.listener", "localhost:0")
                .set("ottla.console.listener", "localhost:0")
                .set("ottla.schemas.listener", "localhost:0")
                .set("ottla.rest.listener", "localhost:0")
                .set("ottla.provision.topics", "orders:1")
                .set("ottla.mirror.old.bootstrap.servers", "localhost:" + sourcePort)
                .set("rsm.config.storage.root", folder.resolve("store").toString())
                .set("create.topic.policy.class.name", AnyTopic.class.getName())
                .build();
    }

    /** Returns the records that a fetch gets, each as offset and value. */
    private static List<String> writeAndRead(Endpoint broker, String value) throws IOException {
        try (FrameClient client = new FrameClient(new InetSocketAddress(broker.host(), broker.port()))) {
            var create = new MetadataRequest().topics(List.of(new MetadataRequestTopic().name("t")));
            client.send(Calls.request(ApiKey.METADATA, METADATA_BY_NAME, 1, create));
            client.read();
            var produce = Requests.produceRequest(-1, "t", 0, Records.batch(System.currentTimeMillis(), value));
            client.send(Calls.request(ApiKey.PRODUCE, Requests.PRODUCE, 2, produce));
            client.read();
            client.send(Calls.request(ApiKey.FETCH, Requests.FETCH, 3, Requests.fetchRequest("t", Requests.at(0, 0))));
            FetchResponse fetched = Calls.response(client.read(), ApiKey.FETCH, Requests.FETCH, 3, FetchResponse::read);
            return Records.values(Requests.only(fetched).records());
        }
    }
}
