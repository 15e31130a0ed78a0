package io.ottla.broker.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which settings a report shows. */
class SettingLinesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            log.retention.ms                         | -1
            min.cleanable.dirty.ratio                | 0.5
            listeners                                | PLAINTEXT://:9092, SSL://[::1]:9093
            controller.quorum.voters                 | 1@a:9093,2@b:9093
            listener.name.inside.ssl.client.auth     | required
            principal.builder.class                  | org.example.Names
            rsm.config.storage.s3.endpoint.url       | https://store.example.org:8333
            ottla.console.writes                     | all
            """)
    void aHarmlessValueIsShown(String key, String value) {
        assertThat(SettingLines.of(Map.of(key, value))).containsExactly(key + "=" + value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl.key.password                         | 123456
            listener.name.a.plain.sasl.jaas.config   | Module required user_a="sesame";
            rsm.config.storage.aws.secret.access.key | sesame
            rsm.config.storage.aws.access.key.id     | sesame
            rsm.config.storage.s3.endpoint.url       | https://user:sesame@store.example.org
            rsm.config.storage.s3.endpoint.url       | https://store.example.org/?signed=sesame
            sasl.oauthbearer.token.endpoint.url      | https://issuer.example.org/sesame
            config.providers.vault.param.role        | sesame
            sasl.plugin.pin                          | 123456
            ottla.console.token                      | sesame
            ottla.password                           | sesame
            log.dirs                                 | ${vault:sesame:folders}
            log.dirs                                 | /data ssl.key.password=sesame
            num.partitions                           | sesame
            """)
    void anyOtherValueIsHidden(String key, String value) {
        assertThat(SettingLines.of(Map.of(key, value))).containsExactly(key + "=[hidden]");
    }

    @Test
    void aKeyThatMayBeASecretIsHiddenToo() {
        assertThat(SettingLines.of(Map.of("log.c2VzYW1l", "=", "open.sesame-10", "more")))
                .containsExactly("[hidden]", "[hidden]");
    }
}
