package io.ottla.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.coordinator.group.consumer.state.ConfiguredTimings;
import io.ottla.broker.node.NodeConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting for a missing feature gets one warning if ignoring it bypasses no rule and harms no data. */
@Isolated("sets a system property")
class MissingFeaturesTest {

    @ParameterizedTest
    @CsvSource({
        "unstable.api.versions.enable, true",
        "transaction.two.phase.commit.enable, true",
        "metric.reporters, io.confluent.metrics.reporter.ConfluentMetricsReporter",
        "kafka.metrics.reporters, a.B",
        "replica.selector.class, a.B",
        "group.consumer.assignors, a.B",
        "group.share.assignors, a.B",
        "group.share.assignors, 'simple,a.B'",
        "group.share.persister.class.name, a.B",
        "group.share.dlq.manager.class.name, a.B",
        "group.streams.assignors, a.B",
        "group.streams.topology.description.plugin.class, a.B",
        "security.providers, a.B"
    })
    void theStartGoesOnWithAWarning(String key, String value) {
        assertThat(NodeConfigs.builder().set(key, value).build().warnings())
                .singleElement()
                .asString()
                .startsWith(key);
    }

    @Test
    void anAssignorWithTwoNamesInTheListCausesAWarning() {
        NodeConfig settings = NodeConfigs.builder()
                .set("group.consumer.assignors", "range,org.apache.kafka.coordinator.group.assignor.RangeAssignor")
                .build();

        assertThat(settings.warnings()).singleElement().asString().contains("group.consumer.assignors", "twice");
        assertThat(ConfiguredTimings.settings(settings.configs()).assignors()).containsExactly("range");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sun.security.jgss.native", "kafka_mx4jenable"})
    void aSystemPropertyForAMissingFeatureCausesAWarning(String property) {
        System.setProperty(property, "true");
        try {
            assertThat(NodeConfigs.builder().build().warnings())
                    .singleElement()
                    .asString()
                    .contains(property);
        } finally {
            System.clearProperty(property);
        }
    }

    @Test
    void groupsUseTheAssignorsThatAreLeft() {
        NodeConfig settings = NodeConfigs.builder()
                .set("group.consumer.assignors", "a.B, range")
                .build();

        assertThat(ConfiguredTimings.settings(settings.configs()).assignors()).containsExactly("range");
    }

    @Test
    void aConfigProviderThatNoValueUsesNeedsNoClass() {
        NodeConfig settings = NodeConfigs.builder()
                .set("config.providers", "vault")
                .set("config.providers.vault.class", "a.B")
                .build();

        assertThat(settings.warnings()).singleElement().asString().contains("config.providers.vault.class");
    }

    @Test
    void tlsAllowsKafkasOwnFactoryButNoSecurityProviders() {
        NodeConfig.Builder builder = NodeConfigs.builder()
                .set("listeners", "SSL://:9092")
                .set("ssl.keystore.location", "keys.p12")
                .set("ssl.engine.factory.class", "org.apache.kafka.common.security.ssl.DefaultSslEngineFactory");

        assertThat(builder.build().warnings()).isEmpty();
        assertThatThrownBy(builder.set("security.providers", "a.B")::build)
                .hasMessageContaining("security providers cannot be loaded");
    }
}
