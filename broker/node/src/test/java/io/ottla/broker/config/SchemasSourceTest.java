package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.node.NodeConfigs;
import io.ottla.broker.schemas.SchemasKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The listener whose TLS, logins and rights the schema registry takes on. */
class SchemasSourceTest {

    /** Other brokers connect to A. */
    private static NodeConfig.Builder settings(String ofA, String ofB, String withCertificates) {
        return NodeConfigs.builder()
                .set("listeners", "A://localhost:19092,B://localhost:19093")
                .set("listener.security.protocol.map", "A:" + ofA + ",B:" + ofB)
                .set("inter.broker.listener.name", "A")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-512")
                .set("ssl.keystore.location", "keys.p12")
                .set("ssl.truststore.location", "trust.p12")
                .set("listener.name." + withCertificates + ".ssl.client.auth", "required")
                .set("ottla.schemas.listener", ":0");
    }

    @ParameterizedTest
    @CsvSource({
        "PLAINTEXT, PLAINTEXT, a, B",
        "SASL_PLAINTEXT, PLAINTEXT, a, A",
        "SASL_PLAINTEXT, SSL, a, A",
        "SSL, SSL, a, B"
    })
    void itIsTheStrictestAndRatherNotThatOfTheBrokers(String ofA, String ofB, String withCertificates, String name) {
        assertThat(SchemasKeys.source(settings(ofA, ofB, withCertificates).build())
                        .name())
                .isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource({"PLAINTEXT, SSL, b", "SSL, PLAINTEXT, a", "SSL, SSL, b"})
    void theRegistryIsNoWayAroundTheCertificatesOfClients(String ofA, String ofB, String withCertificates) {
        assertThat(SchemasKeys.source(settings(ofA, ofB, withCertificates).build())
                        .name())
                .isEqualToIgnoringCase(withCertificates);
    }
}
