package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.metrics.MetricName;
import io.ottla.registry.format.Limits;
import io.ottla.registry.rest.Response;
import io.ottla.registry.rest.RestApi;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The registry's HTTP, at one broker. */
@Timeout(120)
class RegistryEndpointTest {
    private static Ottla broker;
    private static RegistryClient registry;

    @BeforeAll
    static void start() {
        broker = Ottla.start(settings(0));
        registry = RegistryClient.of(broker);
    }

    private static Settings settings(int port) {
        return Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("ottla.schemas.listener", ":" + port)
                .set("ottla.http.host.names", "alias")
                .build();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void aSchemaIsRegisteredReadAndDeleted() {
        int id = registry.idOf("a%2Fb", "id name");

        assertThat(registry.get("/schemas/ids/" + id + "/schema")).isEqualTo("200 id name");
        assertThat(registry.get("/subjects")).contains("\"a/b\"");
        assertThat(registry.register("a%2Fb", "id name age")).startsWith("409 ");
        assertThat(registry.send("DELETE", "/subjects/a%2Fb", "")).isEqualTo("200 [1]");
        assertThat(registry.get("/subjects/a%2Fb/versions")).startsWith("404 {\"error_code\":40401");
    }

    @Test
    void theLongestSchemaFitsIntoTheTopic() {
        String schema = "x".repeat(Limits.TEXT_LENGTH_MAX);

        assertThat(registry.get("/schemas/ids/" + registry.idOf("long", schema) + "/schema"))
                .hasSize(4 + schema.length());
    }

    @Test
    void aBodyPastTheLimitGetsItsError() {
        assertThat(registry.register("huge", "x".repeat(2 * RestApi.BODY_BYTES_MAX)))
                .startsWith("422 {\"error_code\":42209");
    }

    @Test
    void aBodyOfManyValuesIsRefusedButASchemaCountsAsOne() {
        String values = "{},".repeat(Limits.BODY_VALUES_MAX);

        assertThat(registry.send("POST", "/subjects/many/versions", "{\"x\":[" + values + "{}]}"))
                .contains("42209", "JSON values");
        assertThat(registry.register("many", "\\\" " + values)).contains("42201");
    }

    @Test
    void anUnknownRouteHasTheBodyOfAnError() {
        assertThat(registry.get("/associations/resources/-/orders")).startsWith("404 {\"error_code\":404,");
    }

    @Test
    void theServerNamesItsClusterAndVersion() throws Exception {
        String clusterId;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            clusterId = admin.describeCluster().clusterId().get();
        }

        assertThat(registry.get("/v1/metadata/id"))
                .isEqualTo("200 {\"id\":\"\",\"scope\":{\"clusters\":{\"kafka-cluster\":\"" + clusterId
                        + "\",\"schema-registry-cluster\":\"schema-registry\"},\"path\":[]}}");
        assertThat(registry.get("/v1/metadata/version")).startsWith("200 ").contains("\"version\":", "\"commitId\":");
    }

    @Test
    void headHasNoBody() {
        HttpResponse<String> response = registry.exchange("HEAD", "/subjects", "");

        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEmpty();
        assertThat(response.headers().firstValue("Content-Type")).hasValue(Response.MEDIA_TYPE);
    }

    @Test
    void aPageOfAnotherSiteCannotRegister() {
        assertThat(registry.with("Origin", "http://other.example").register("planted", "id"))
                .startsWith("403 {\"error_code\":40301");
        assertThat(registry.get("/subjects")).doesNotContain("planted");
    }

    /** Any page may send such a request. To an address without TLS, browsers send no {@code Sec-Fetch-Site}. */
    @Test
    void aPageOnAnotherPortOfAFurtherNameCannotRegister() throws Exception {
        HttpRequest withoutType = HttpRequest.newBuilder(URI.create(registry.url() + "/subjects/neighbour/versions"))
                .header("Origin", "http://alias")
                .POST(HttpRequest.BodyPublishers.ofString("{\"schema\":\"id\"}"))
                .build();

        HttpResponse<String> answer = registry.http().send(withoutType, HttpResponse.BodyHandlers.ofString());

        assertThat(registry.get("/subjects")).doesNotContain("neighbour");
        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("'Content-Type: application/json'");
        assertThat(registry.with("Origin", "http://alias")
                        .with("Content-Type", "application/json")
                        .register("proxied", "id"))
                .startsWith("200 ");
    }

    /** Without this permission, a page of another origin can neither read, nor name a type, nor use PUT or DELETE. */
    @Test
    void aBrowserThatAsksForAnotherOriginGetsNoPermission() {
        HttpResponse<String> answer = registry.with("Origin", "http://alias")
                .with("Access-Control-Request-Method", "POST")
                .exchange("OPTIONS", "/subjects/neighbour/versions", "");

        assertThat(answer.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    }

    @Test
    void requestsAreCountedByTheirStatus() {
        var refused = broker.metrics().counter(MetricName.of("schema_requests_total", "status", "405"));
        long before = refused.sum();

        assertThat(registry.send("PATCH", "/subjects", "")).startsWith("405 ");

        assertThat(refused.sum()).isEqualTo(before + 1);
    }

    @Test
    void aClientThatAsksForTheTopicFirstCreatesAFitOne() {
        try (Ottla fresh = Ottla.start(settings(0));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", fresh.bootstrapServers()),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            assertThat(producer.partitionsFor("_schemas")).hasSize(1);

            assertThat(RegistryClient.of(fresh).idOf("a", "id")).isOne();
        }
    }

    @Test
    void aTakenPortStopsTheStart() {
        int port = URI.create(registry.url()).getPort();

        assertThatThrownBy(() -> Ottla.start(settings(port)))
                .hasMessageContainingAll(
                        "the schema registry cannot be served at localhost:" + port, "is Ottla already running?");
    }
}
