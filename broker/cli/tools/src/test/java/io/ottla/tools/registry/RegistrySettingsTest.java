package io.ottla.tools.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.text.option.WrongUseException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which registry is asked, and where logins may go. No test here opens a connection. */
class RegistrySettingsTest {
    private static RegistrySettings settings(String option, String given) {
        Map<String, String> all = new HashMap<>(Map.of(
                "bootstrap.servers", "one.example:9092,[::1]:9092,one.example:9093",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", "PlainLoginModule required username=\"ann\" password=\"of-brokers\";"));
        for (String pair : given == null ? new String[0] : given.split(" ", -1)) {
            all.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return RegistrySettings.of(Optional.ofNullable(option), all);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                        |                                      | http://one.example:8081 http://[::1]:8081
                        | security.protocol=SASL_SSL           | https://one.example:8081 https://[::1]:8081
                        | schema.registry.url=https://a/x/,b:1 | https://a/x http://b:1
            http://c:2/ | schema.registry.url=https://a        | http://c:2
            """)
    void theOptionCountsBeforeTheSettingsAndTheBrokers(String option, String given, String expected) {
        assertThat(settings(option, given).servers()).map(URI::toString).containsExactly(expected.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://one.example:8081  | security.protocol=SASL_PLAINTEXT                        | ann:of-brokers
            https://ONE.example      | security.protocol=SASL_SSL                              | ann:of-brokers
            http://one.example:8081  | security.protocol=SASL_SSL                              |
            https://other.example    | security.protocol=SASL_SSL                              |
            http://one.example:8081  | security.protocol=PLAINTEXT                             |
            http://one.example:8081  | basic.auth.user.info=bo:own                             | bo:own
            https://other.example    | basic.auth.user.info=bo:own                             |
            https://r/b              | basic.auth.user.info=bo:own schema.registry.url=https://r | bo:own
            http://r                 | basic.auth.user.info=bo:own schema.registry.url=https://r |
            https://one.example      | basic.auth.user.info=bo:own schema.registry.url=https://r |
            https://r | security.protocol=SASL_SSL schema.registry.url=https://r               |
            https://r | security.protocol=SASL_SSL schema.registry.url=https://r basic.auth.credentials.source=SASL_INHERIT | ann:of-brokers
            """)
    void aLoginGoesOnlyWhereItsSettingsLead(String option, String given, String expected) {
        Optional<String> sent = settings(option, given)
                .loginFor(URI.create(option))
                .map(login -> Base64.getDecoder().decode(login.authorization().substring("Basic ".length())))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));

        assertThat(sent).isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://ann:secret@r", "ftp://secret", "", "http://r?secret", "http://r:99999", "a secret"})
    void aWrongUrlIsRefusedAndNotQuoted(String option) {
        assertThatThrownBy(() -> settings(option, null))
                .isInstanceOf(WrongUseException.class)
                .hasMessageStartingWith("--schema-registry")
                .hasMessageNotContaining("secret");
    }
}
