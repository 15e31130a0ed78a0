package io.ottla.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.plain.internals.PlainServerCallbackHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives the same login files to Ottla, and to the classes with which Java and Kafka read them. */
@Isolated("sets the login file of the JVM")
class LoginFileConformanceTest {
    private static final String PROPERTY = "java.security.auth.login.config";

    @TempDir
    private Path folder;

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(PROPERTY);
        Configuration.setConfiguration(null);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KafkaServer { PLAIN required user_ops=fern; PLAIN required user_shop=tulip; };",
                "KafkaServer { PLAIN required username=a password=b; PLAIN optional user_shop=tulip; };",
                "KafkaServer { PLAIN sufficient user_ops=first; PLAIN required user_ops=second user_shop=a; };",
                "KafkaServer { SCRAM required user_ops=fern; PLAIN required user_shop=a user_shop=b; };",
                "ext.KafkaServer { }; KafkaServer { PLAIN required user_shop=tulip; };",
                "KafkaServer { PLAIN required user_ops=a; }; ext.KafkaServer { PLAIN required user_shop=b; };",
                "// old Mac\rKafkaServer {\r PLAIN required // users\r user_shop=tulip;\r};\r",
                "/ one slash\nKafkaServer { PLAIN required / user_ops=a\n user_shop=tulip; };",
                "KafkaServer/* a */{ PLAIN required// b\n user_ops=fern/*c*/ user_shop=tulip//d\n; };",
                "KafkaServer { PLAIN required user_shop=tulip; }; /* never closed",
                "KafkaServer { PLAIN required user_ops=\"fern\n user_shop=\"tulip\"; };",
                "KafkaServer { PLAIN REQUIRED \"user_shop\"=\"a\\\"\\101//\"; };\u001A\r\n",
                "KafkaServer { PLAIN required user_ops=\"a\u00A0b\u3000\" user_shop=\"c\u00ADd\u2028\"; };",
                "Client { a.B required a=\u201Cb\u201D c=\"\uFFFD\"; }; KafkaServer { PLAIN required user_shop=a; };"
            })
    void theSameUsersLogIn(String text) throws Exception {
        use(text);
        JaasContext kafka = ofKafka();
        Map<String, String> expected = new HashMap<>();
        for (String user : List.of("ops", "shop")) {
            for (var module : kafka.configurationEntries()) {
                if (module.getOptions().get("user_" + user) instanceof String password
                        && letsIn(kafka, user, password)) {
                    expected.put(user, password);
                }
            }
        }

        assertThat(users()).containsKey("shop").isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PLAIN required user_a=b; PLAIN required username=ops password=fern;",
                "SCRAM required; PLAIN required username=ops password=fern;",
                "PLAIN required user_a=b; SCRAM required username=ops password=fern;",
                "PLAIN required username=ops; SCRAM required password=fern;",
                "PLAIN required username=ops password=fern; SCRAM required username=ops password=fern;"
            })
    void theNodeHasTheSameNameAndPassword(String modules) throws Exception {
        use("KafkaServer { " + modules + " };");
        Subject kafka = new Subject();
        new LoginContext(ofKafka().name(), kafka).login();
        String user = kafka.getPublicCredentials(String.class).iterator().next();
        String password = kafka.getPrivateCredentials(String.class).iterator().next();
        LoginSettings settings = new LoginSettings("SCRAM-SHA-256");

        assertThat(settings.ofNode(SaslMechanism.PLAIN).client(new Random(1)).begin())
                .asString(UTF_8)
                .endsWith("\0" + user + "\0" + password);
        assertThat(settings.ofNode(SaslMechanism.SCRAM_SHA_256)).hasToString("SCRAM-SHA-256 as " + user);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"=DIR/a b+", "file:DIR/a b+", "file://DIR/a%20b+", "FILE://localhostDIR/a%20b+", "DIR${/}a b+"})
    void theSameFileIsFound(String property) throws Exception {
        use("KafkaServer { PLAIN required user_shop=tulip; };");
        System.setProperty(PROPERTY, property.replace("DIR", folder.toString()));

        assertThat(letsIn(ofKafka(), "shop", "tulip")).isTrue();
        assertThat(users()).containsEntry("shop", "tulip");
    }

    /** Kafka's choice follows the order of a hash set, so it cannot serve as the reference. */
    @Test
    void amongSeveralNamesThatOfTheMechanismPrevails() throws Exception {
        use("KafkaServer { PLAIN required username=a password=b; SCRAM required username=c password=d; };");

        assertThat(new LoginSettings("SCRAM-SHA-256").ofNode(SaslMechanism.SCRAM_SHA_256))
                .hasToString("SCRAM-SHA-256 as c");
    }

    /** Java misreads or refuses this file. */
    @Test
    void invisibleCharactersOutsideOfQuotesDoNoHarm() throws Exception {
        use(
                "\uFEFF# note\u2028Kafka\u200BServer\u00A0{\u0085PLAIN\u3000required \u00A0user_shop=\u200E\"a\" user_b=/c/d; };");

        assertThat(users()).isEqualTo(Map.of("shop", "a", "b", "/c/d"));
    }

    /** Java ignores a zero byte after the last section, but Ottla takes no such file for text. */
    @Test
    void aZeroByteIsRefused() throws Exception {
        use("KafkaServer { PLAIN required user_shop=a; };\n\0");

        assertThatThrownBy(LoginFileConformanceTest::users).hasMessageContaining("line 2 has a zero byte");
    }

    @Test
    void linesAreCountedWithEachKindOfLineEnd() throws Exception {
        use("KafkaServer {\rPLAIN required\r\n\nuser_a;");

        assertThatThrownBy(LoginFileConformanceTest::users).hasMessageContaining("line 4, character 7");
    }

    @Test
    void aFileThatTheSettingsOverrideIsNotRead() throws Exception {
        use("no login file");

        assertThat(new LoginSettings("PLAIN")
                        .options(SaslMechanism.PLAIN, "user_a=b")
                        .ofClients()
                        .plainUsers())
                .containsKey("a");
    }

    @Test
    void aModuleThatCouldHaveItsOwnChecksStopsTheStart() throws Exception {
        use("KafkaServer { com.example.Directory required; PLAIN required user_a=b; };");

        assertThatThrownBy(LoginFileConformanceTest::users)
                .hasMessageContainingAll("com.example.Directory", folder.toString());
    }

    private void use(String text) throws IOException {
        String whole = text.replace("PLAIN", SaslMechanism.PLAIN.moduleClass())
                .replace("SCRAM", SaslMechanism.SCRAM_SHA_256.moduleClass());
        System.setProperty(
                PROPERTY, Files.writeString(folder.resolve("a b+"), whole).toString());
        Configuration.setConfiguration(null);
    }

    private static Map<String, String> users() {
        return new LoginSettings("PLAIN").ofClients().plainUsers();
    }

    private static JaasContext ofKafka() {
        return JaasContext.loadServerContext(new ListenerName("EXT"), "PLAIN", Map.of());
    }

    private static boolean letsIn(JaasContext kafka, String user, String password) throws Exception {
        PlainServerCallbackHandler handler = new PlainServerCallbackHandler();
        handler.configure(Map.of(), "PLAIN", kafka.configurationEntries());
        PlainAuthenticateCallback check = new PlainAuthenticateCallback(password.toCharArray());
        handler.handle(new Callback[] {new NameCallback("name", user), check});
        return check.authenticated();
    }
}
