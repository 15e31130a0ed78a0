package io.ottla.broker.cli.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JvmCheckTest {
    private static final String MODULES = "org.apache.kafka.allowed.login.modules";

    @Test
    void theOptionsOfKafkasScriptsPass() {
        Map<String, String> stock = Map.of(
                "java.awt.headless", "true",
                "com.sun.management.jmxremote", "true",
                "com.sun.management.jmxremote.authenticate", "false",
                "kafka.logs.dir", "/opt/kafka/logs",
                "log4j2.configurationFile", "config/log4j2.yaml");

        assertThat(check(stock, Map.of("java.version", "25")).findings()).isEmpty();
    }

    @Test
    void aPropertyThatOnlyKafkaHasIsAnObstacleWithoutItsValue() {
        var check = check(Map.of("javax.net.ssl.trustStorePassword", "x7Kq"), Map.of());

        assertThat(check.findings())
                .singleElement()
                .asString()
                .contains("trustStorePassword", "OTTLA_OPTS")
                .doesNotContain("x7Kq");
    }

    @Test
    void aHardeningPropertyPassesOnlyWithKafkasValue() {
        assertThat(check(Map.of(MODULES, "a"), Map.of(MODULES, "a")).findings()).isEmpty();
        assertThat(check(Map.of(MODULES, "a"), Map.of(MODULES, "b")).findings()).hasSize(1);
    }

    @Test
    void anUnknownPropertyOfKafkaIsAnObstacleEvenIfBothHaveIt() {
        Map<String, String> newer = Map.of("org.apache.kafka.newer.rule", "true");

        assertThat(check(newer, newer).findings()).singleElement().asString().contains("would ignore");
    }

    private static JvmCheck check(Map<String, String> ofKafka, Map<String, String> ofCheck) {
        return new JvmCheck(Optional.of(ofKafka), ofCheck);
    }
}
