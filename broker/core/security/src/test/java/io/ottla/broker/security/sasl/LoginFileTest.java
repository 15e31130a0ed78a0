package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading the JAAS file that {@code java.security.auth.login.config} names. */
class LoginFileTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

    @TempDir
    Path folder;

    @Test
    void aVariableIsReplacedByTheSystemProperty() throws Exception {
        assertThat(passwords("${user.name}-${/}-$5-${{x}}", StandardCharsets.UTF_8))
                .isEqualTo(Map.of("alice", System.getProperty("user.name") + "-" + File.separator + "-$5-${{x}}"));
    }

    @Test
    void aVariableWithoutSystemPropertyIsNamed() {
        assertThatThrownBy(() -> passwords("${no.such.property}", StandardCharsets.UTF_8))
                .hasMessageContaining(folder + "/logins.conf")
                .hasMessageContaining("${no.such.property}");
    }

    @Test
    void aFileSavedOnWindowsIsRead() throws Exception {
        for (Charset encoding : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE}) {
            assertThat(passwords("\u00E4", encoding)).as(encoding.name()).isEqualTo(Map.of("alice", "\u00E4"));
        }
    }

    @Test
    void aPasswordInAnotherEncodingIsRefusedWithItsPlace() {
        assertThatThrownBy(() -> passwords("secret\u00E4", StandardCharsets.ISO_8859_1))
                .hasMessageContainingAll("logins.conf", "line 3 is not text in UTF-8")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aFileWithoutTheSectionIsNamed() throws Exception {
        Path file = Files.writeString(folder.resolve("client.conf"), "KafkaClient { a.B required; };");

        assertThat(LoginFile.read(file.toString(), LoginFile.sectionOf("x")).gap())
                .isEqualTo(", because the login file " + file
                        + " has no section KafkaServer or x.KafkaServer with a login module");
    }

    @Test
    void aMissingFileIsNamedWithItsFolder() {
        assertThatThrownBy(() -> LoginFile.read("no-logins.conf", LoginFile.sectionOf("x")))
                .hasMessageEndingWith("is missing: " + Path.of("no-logins.conf").toAbsolutePath());
    }

    /**
     * Reads a file with Windows line ends and this password for alice. The file begins with a byte-order mark, except
     * in ISO 8859-1.
     */
    private Map<String, String> passwords(String password, Charset encoding) throws IOException {
        Path file = folder.resolve("logins.conf");
        String mark = encoding.equals(StandardCharsets.ISO_8859_1) ? "" : "\uFEFF";
        String text = mark + "KafkaServer {\r\n " + PLAIN + " required\r\n  user_alice=\"" + password + "\";\r\n};\r\n";
        Files.write(file, text.getBytes(encoding));
        return LoginFile.read(file.toString(), LoginFile.sectionOf("x"))
                .modules()
                .getFirst()
                .users();
    }
}
