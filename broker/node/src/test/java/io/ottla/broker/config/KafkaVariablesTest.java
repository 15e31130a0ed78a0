package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how environment variables become settings, as in the container images of Kafka and of Bitnami. */
class KafkaVariablesTest {

    private static Map<String, String> keys(String... namesAndValues) {
        Map<String, String> environment = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            environment.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return KafkaVariables.read(environment).values();
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_NUM_PARTITIONS, num.partitions",
        "KAFKA_VALID___PROPERTY__ALL_CASES, valid-property_all.cases",
        "KAFKA_A____B, a-.b",
        "KAFKA_A_____B, a-_b",
        "KAFKA_A______B, a--b",
        "KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG, listener.name.client.plain.sasl.jaas.config",
        "KAFKA_mixed_Case, mixed.case",
        "KAFKA_END_, end.",
    })
    void oneTwoOrThreeUnderscoresBecomeDotUnderscoreOrHyphen(String variable, String key) {
        assertThat(keys(variable, "1")).containsExactly(Map.entry(key, "1"));
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_OPTS",
        "KAFKA_HEAP_OPTS",
        "KAFKA_VERSION",
        "KAFKA_LOG4J_LOGGERS",
        "PATH",
        "XKAFKA_A",
        "CLUSTER_ID"
    })
    void variablesThatAreNoSettingsAreIgnored(String variable) {
        assertThat(keys(variable, "1")).isEmpty();
    }

    /** Kafka's images read key stores and their passwords from files in /etc/kafka/secrets. */
    @Test
    void keyStoresAndTheirPasswordsAreFilesInAFolder(@TempDir Path secrets) throws Exception {
        Files.writeString(secrets.resolve("store-password"), "changeit\r\n");
        Map<String, String> variables = Map.of(
                "KAFKA_SSL_KEYSTORE_FILENAME", "kafka.jks",
                "KAFKA_SSL_KEYSTORE_CREDENTIALS", "store-password",
                "KAFKA_SSL_KEY_CREDENTIALS", "store-password");

        assertThat(KafkaVariables.read(variables, secrets).values())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "ssl.keystore.location", secrets.resolve("kafka.jks").toString(),
                        "ssl.keystore.password", "changeit",
                        "ssl.key.password", "changeit"));
    }

    @Test
    void aMissingPasswordFileStopsTheStartOnlyWithTls(@TempDir Path secrets) {
        Map<String, String> variables = new TreeMap<>(Map.of("KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "open/sesame"));
        assertThat(KafkaVariables.read(variables, secrets).values()).isEmpty();

        variables.put("KAFKA_LISTENERS", "SSL://:9093");
        assertThatThrownBy(() -> KafkaVariables.read(variables, secrets))
                .hasMessageStartingWith("KAFKA_SSL_TRUSTSTORE_CREDENTIALS: this variable must name a file in ")
                .hasMessageNotContainingAny("open", "sesame");
    }

    @Test
    void valuesAreParsedAsInAPropertiesFile() {
        assertThat(keys("KAFKA_A", "x\\\\y\\u0041=z ")).containsEntry("a", "x\\yA=z ");
        assertThat(keys("KAFKA_B", "one \\\n two")).containsEntry("b", "one two");
        assertThat(keys("KAFKA_C", "")).containsEntry("c", "");
        assertThatThrownBy(() -> keys("KAFKA_D", "\\u00zz"))
                .isInstanceOf(SettingsException.class)
                .hasMessage("KAFKA_D: \\u is not followed by four hexadecimal digits; write \\\\ for a backslash");
    }

    @ParameterizedTest
    @CsvSource({
        "KAFKA_CFG_NUM_PARTITIONS, num.partitions",
        "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS, controller.quorum.voters",
        "kafka_num_partitions, num.partitions",
    })
    void namesFromBitnamiAndInLowerCaseAreAccepted(String variable, String key) {
        assertThat(keys(variable, "1")).containsExactly(Map.entry(key, "1"));
    }

    /**
     * An env file of Docker can leave quotes around a value. YAML can leave a line end after it. A password keeps its
     * quotes.
     */
    @Test
    void strayQuotesAndLineEndsAreRemoved() {
        assertThat(keys("KAFKA_NUM_PARTITIONS", "\"3\"\r")).containsEntry("num.partitions", "3");
        assertThat(keys("KAFKA_LISTENERS", "A://:1,\n  B://:2\n")).containsEntry("listeners", "A://:1, B://:2");
        assertThat(keys("KAFKA_SSL_KEY_PASSWORD", "\"a\"")).containsEntry("ssl.key.password", "\"a\"");
        assertThatThrownBy(() -> keys("KAFKA_LOG_DIRS", "\"/a\",\"/b\""))
                .hasMessage("KAFKA_LOG_DIRS: wrong value for log.dirs: \"\"/a\",\"/b\"\""
                        + " (allowed: a value without quotes, or in quotes as a whole)");
    }

    @Test
    void missingListenersAreDerivedFromTheAdvertisedOnes() {
        assertThat(keys("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://broker:9092,OUTSIDE://localhost:19092"))
                .containsEntry("listeners", "PLAINTEXT://0.0.0.0:9092,OUTSIDE://0.0.0.0:19092");
        assertThat(keys("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://broker:9092", "KAFKA_LISTENERS", "PLAINTEXT://:1"))
                .containsEntry("listeners", "PLAINTEXT://:1");
        assertThat(keys("KAFKA_ADVERTISED_LISTENERS", "A://[::1]:1,B://:2"))
                .containsEntry("listeners", "A://0.0.0.0:1,B://0.0.0.0:2");
    }

    @Test
    void theClusterIdComesFromItsOwnVariable() {
        assertThat(KafkaVariables.read(Map.of("CLUSTER_ID", "4L6g3nShT-eMCtK--X86sw"))
                        .newClusterId())
                .contains("4L6g3nShT-eMCtK--X86sw");
        for (String bitnami : List.of("KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")) {
            GivenKeys given = KafkaVariables.read(Map.of(bitnami, "4L6g3nShT-eMCtK--X86sw"));
            assertThat(given.newClusterId()).contains("4L6g3nShT-eMCtK--X86sw");
            assertThat(given.values()).isEmpty();
        }
        assertThat(KafkaVariables.read(Map.of("CLUSTER_ID", "\"4L6g3nShT-eMCtK--X86sw\"\r"))
                        .newClusterId())
                .contains("4L6g3nShT-eMCtK--X86sw");
        assertThat(KafkaVariables.read(Map.of("CLUSTER_ID", "")).newClusterId()).isEmpty();
        assertThat(KafkaVariables.read(Map.of()).newClusterId()).isEmpty();
    }

    /** Kafka's images read only the first form, and Bitnami's image prefers the second form. */
    @ParameterizedTest
    @CsvSource({"KAFKA_, KAFKA_CFG_", "KAFKA_CFG_, KAFKA_"})
    void theFormOfTheRolesDecidesBetweenTwoVariablesForOneKey(String used, String leftOver) {
        Map<String, String> variables = Map.of(
                used + "PROCESS_ROLES", "broker,controller",
                used + "BROKER_RACK", "a",
                leftOver + "BROKER_RACK", "b",
                used + "NUM_PARTITIONS", "2",
                leftOver + "NUM_PARTITIONS", "3",
                used + "SUPER_USERS", "User:a",
                leftOver + "SUPER_USERS", "User:b");

        assertThat(KafkaVariables.read(variables).values())
                .containsAllEntriesOf(Map.of("broker.rack", "a", "num.partitions", "2", "super.users", "User:a"));
    }

    /** Release 1.2 has used the second variable, and Bitnami's image the first. So the data may be in either place. */
    @Test
    void theRolesDoNotChooseBetweenTwoLogDirectories() {
        Map<String, String> variables = Map.of(
                "KAFKA_CFG_PROCESS_ROLES", "broker,controller", "KAFKA_CFG_LOG_DIRS", "/a", "KAFKA_LOG_DIRS", "/b");

        assertThatThrownBy(() -> KafkaVariables.read(variables))
                .hasMessageContaining("KAFKA_CFG_LOG_DIRS and KAFKA_LOG_DIRS give different values");
    }

    /** The image confluent-local has a protocol for this listener by default. */
    @Test
    void theListenerForTheHostNeedsNoProtocol() {
        GivenKeys keys = KafkaVariables.read(
                Map.of("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://kafka:29092,PLAINTEXT_HOST://localhost:9092"));

        assertThat(NodeConfigs.builder(keys).build().network().listeners())
                .extracting(Listener::securityProtocol)
                .containsExactly(SecurityProtocol.PLAINTEXT, SecurityProtocol.PLAINTEXT);
    }
}
