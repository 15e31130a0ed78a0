package io.ottla.broker.security.jaas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.security.jaas.JaasText.InvalidJaasException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests reading JAAS configurations. */
class JaasTextTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

    @Test
    void aModuleHasOptions() throws Exception {
        LoginModule module = JaasText.module(PLAIN + " required\n username=\"admin\" password=\"a \\\"b\\\" \\\\ ;=\"\n"
                + " user_admin = \"a\" user_bob=bobs-password ;  ");

        assertThat(module.className()).isEqualTo(PLAIN);
        assertThat(module.own()).contains(new Credentials("admin", "a \"b\" \\ ;="));
        assertThat(module.users()).isEqualTo(Map.of("admin", "a", "bob", "bobs-password"));
        assertThat(module.toString()).isEqualTo(PLAIN);
    }

    @Test
    void quotesAndEscapesAreThoseOfKafka() throws Exception {
        LoginModule module = JaasText.module(PLAIN + " required user_a='a \"b\"' user_b=\"it's\" user_c='it\\'s'"
                + " user_d=\"\\101\\1012\\477\\8\\n\\t\\f\\q\";");

        assertThat(module.users()).isEqualTo(Map.of("a", "a \"b\"", "b", "it's", "c", "it's", "d", "AA2'78\n\t\fq"));
    }

    @Test
    void quotesOfAWordProcessorAreNoPartOfAPassword() {
        assertThatThrownBy(() -> JaasText.module("a.B required user_a=\u201Csecret\u201D;"))
                .hasMessage("at character 21, there should be a straight quote in place of a curly one");
    }

    @Test
    void aFileHasSections() throws Exception {
        Map<String, List<LoginModule>> sections = JaasText.file("""
                // for the brokers
                KafkaServer {
                    a.B required user_x="y";
                    a.C optional;
                };
                /* for one listener */
                ext.KafkaServer { a.B required; };
                # nothing else
                """);

        assertThat(sections.keySet()).containsExactly("KafkaServer", "ext.KafkaServer");
        assertThat(sections.get("KafkaServer"))
                .extracting(LoginModule::className)
                .containsExactly("a.B", "a.C");
    }

    /** Java also refuses a file with two sections of the same name. */
    @Test
    void aSecondSectionWithTheSameNameIsRefused() {
        assertThatThrownBy(() -> JaasText.file("KafkaServer { a.B required; };\nKafkaServer { a.C required; };"))
                .hasMessage("at line 2, character 12, there should be another name, because there is already a section"
                        + " KafkaServer");
    }

    @Test
    void aWrongTextIsRefusedWithItsPlaceAndWithoutItsContent() {
        for (String text : new String[] {
            "",
            "a.B",
            "a.B secret;",
            "a.B required",
            "a.B required password=\"secret\"",
            "a.B required password=\"secret;",
            "a.B required password='secret\";",
            "a.B required password secret;",
            "a.B required password=;",
            "a.B required password=\"secret\"; a.C required;",
            "a.B required /* secret",
            "{ secret }"
        }) {
            assertThatThrownBy(() -> JaasText.module(text))
                    .as(text)
                    .isInstanceOf(InvalidJaasException.class)
                    .hasMessageStartingWith("at character ")
                    .hasMessageNotContaining("secret");
        }
        assertThatThrownBy(() -> JaasText.file("KafkaServer {\n a.B required;\n}"))
                .hasMessage("at line 3, character 2, there should be \";\"");
    }

    @Test
    void anErrorNamesAnEarlierQuoteThatIsNotClosed() {
        assertThatThrownBy(() -> JaasText.file("KafkaServer {\n a.B required c=\"d;\n};"))
                .hasMessageEndingWith("the quote at line 2, character 17 is not closed in its line");
    }
}
