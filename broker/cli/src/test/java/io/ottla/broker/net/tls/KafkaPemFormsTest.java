package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.cli.certificate.CertificateFolder;
import io.ottla.controller.configdef.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The broker reads each PEM text that Kafka's own reader accepts. */
class KafkaPemFormsTest {
    private static String usual;

    @BeforeAll
    static void issue(@TempDir Path folder) throws Exception {
        new CertificateFolder(folder).make(List.of("localhost"), List.of(), Duration.ofDays(1), false);
        usual = Files.readString(folder.resolve("broker.pem"));
    }

    /** Each row is a pattern and its replacement, in which a tilde stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        -----                  | ----
        (BEGIN) (CERTIFICATE)  | $1$2
        PRIVATE KEY            | PRIVATE~  KEY
        (CERTIFICATE)-         | $1 CHAIN-
        BEGIN CERTIFICATE      | BEGIN X509 CERTIFICATE
        PRIVATE KEY            | RSA PRIVATE KEY
        PRIVATE KEY            | EC PRIVATE KEY
        (BEGIN .*-----)        | $1~Comment: from-the-vault
        """)
    void aTextThatKafkaReadsGivesTheSameKeyAndCertificate(String pattern, String replacement) throws Exception {
        String text = usual.replaceAll(pattern, replacement.replace('~', '\n'));
        Map<String, String> settings =
                Map.of("ssl.keystore.type", "PEM", "ssl.keystore.key", text, "ssl.keystore.certificate.chain", text);
        try (DefaultSslEngineFactory kafka = new DefaultSslEngineFactory()) {
            kafka.configure(new AbstractConfig(new ConfigDef().withClientSslSupport(), settings, false).values());

            assertThat(Pem.privateKey(text, Secret.NONE))
                    .isEqualTo(kafka.keystore().getKey("kafka", null));
            assertThat(Pem.certificates(text)).containsExactly(kafka.keystore().getCertificateChain("kafka"));
        }
    }

    @Test
    void aTruncatedCertificateBeforeAnotherIsAnError() {
        String whole = usual.substring(usual.indexOf("-----BEGIN CERTIFICATE"));

        for (String truncated :
                List.of(whole.substring(0, 200), "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----")) {
            assertThatThrownBy(() -> Pem.certificates(truncated + "\n" + whole))
                    .isInstanceOf(GeneralSecurityException.class);
        }
    }
}
