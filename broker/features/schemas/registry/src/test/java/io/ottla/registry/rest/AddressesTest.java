package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import io.ottla.registry.format.Limits;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds routes, subjects and contexts in addresses, and refuses bad requests. */
class AddressesTest {
    private final TestRegistry registry = new TestRegistry();

    @Test
    void aSubjectMayHaveSlashesAndAnyLetters() {
        registry.register("google%2Ftype%2Fmoney.proto", "a");
        registry.register("gr%C3%BC%C3%9Fe+1", "a");

        assertThat(registry.ask("GET /subjects/")).isEqualTo("['google/type/money.proto','grüße+1']");
    }

    @Test
    void listsAreFilteredAndPaged() {
        List.of("a1", "a2", "a3", "b", ":.c:a4").forEach(subject -> registry.register(subject, "x"));
        registry.register("b", "x y?");

        assertThat(registry.ask("GET /subjects?subjectPrefix=a&offset=1&limit=-1&unknown"))
                .isEqualTo("['a2','a3']");
        assertThat(registry.ask("GET /subjects?subjectPrefix=:*:a&offset=2&limit=5"))
                .isEqualTo("['a3',':.c:a4']");
        assertThat(registry.ask("GET /subjects?subjectPrefix=:.c:")).isEqualTo("[':.c:a4']");
        assertThat(registry.ask("GET /schemas?subjectPrefix=b&latestOnly=true"))
                .contains("'version':2")
                .doesNotContain("'version':1");
        assertThat(registry.ask("GET /contexts")).isEqualTo("['.','.c']");
    }

    @Test
    void anIdIsResolvedInTheContextOfItsSubject() {
        registry.register("other", "a");
        registry.idAndVersion("POST /contexts/.c/subjects/s/versions", "{'schema':'b'}");

        assertThat(registry.ask("GET /schemas/ids/1/schema")).isEqualTo("a");
        assertThat(registry.ask("GET /schemas/ids/1/schema?subject=unknown")).isEqualTo("a");
        assertThat(registry.ask("GET /schemas/ids/1/schema?subject=s")).isEqualTo("b");
        assertThat(registry.ask("GET /schemas/ids/1/schema?subject=:.c:")).isEqualTo("b");
        assertThat(registry.ask("GET /contexts/.c/schemas/ids/1/schema")).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GET /associations/resources/x/y  |                                      | 404
            PUT /subjects/s                  |                                      | 405
            GET /schemas/ids/abc             |                                      | 404
            GET /schemas/ids/99999999999     |                                      | 404
            GET /schemas/ids/9               |                                      | 40403
            GET /schemas/guids/none          |                                      | 40403
            GET /subjects/%zz/versions       |                                      | 400
            GET /subjects?limit=many         |                                      | 400
            GET /subjects/none/versions      |                                      | 40401
            GET /subjects/s/versions/0       |                                      | 42202
            GET /subjects/s/versions/2       |                                      | 40402
            POST /subjects/none              | {'schema':'a'}                       | 40401
            POST /subjects/s/versions        | schema                               | 400
            POST /subjects/s/versions        | {'schema':{'type':'int'}}            | 42201
            POST /subjects/s/versions        | {'schema':'!'}                       | 42201
            POST /subjects/s/versions        | {'schema':'a','schemaType':'XML'}    | 42201
            POST /subjects/s/versions        | {'schema':'a','references':[1]}      | 42201
            POST /subjects/s/versions        | {'schema':'a','id':99999999999}      | 42201
            POST /subjects/a%0Ab/versions    | {'schema':'a'}                       | 42208
            POST /subjects/:.c:/versions     | {'schema':'a'}                       | 42208
            PUT /config                      | {'compatibility':'SOME'}             | 42203
            PUT /config                      | {}                                   | 42203
            PUT /config                      | {'normalize':'yes'}                  | 42203
            PUT /mode                        | {'mode':'SOME'}                      | 42204
            """)
    void aBadRequestGetsItsCodeAndChangesNothing(String line, String body, String code) {
        registry.register("s", "a");

        assertThat(registry.ask(line, body == null ? "" : body)).isEqualTo(code);
        assertThat(registry.log).hasSize(1);
    }

    @Test
    @Tag("full")
    void aListPastItsLimitHasToBeAskedForInParts() {
        for (int i = 0; i <= Limits.JSON_LENGTH_MAX / Limits.TEXT_LENGTH_MAX; i++) {
            registry.register("s" + i, "a".repeat(Limits.TEXT_LENGTH_MAX));
        }

        assertThat(registry.send("GET /schemas", "").status()).isEqualTo(422);
        assertThat(registry.send("GET /schemas?offset=16", "").status()).isEqualTo(200);
    }

    @Test
    void textsPastTheirLimitsAreRefused() {
        assertThat(registry.register("s", "a".repeat(Limits.TEXT_LENGTH_MAX + 1)))
                .isEqualTo("42209");
        assertThat(registry.register("s".repeat(Limits.SUBJECT_LENGTH_MAX + 1), "a"))
                .isEqualTo("42208");
        assertThat(registry.post(
                        "s", "{'schema':'a','metadata':{'x':'" + "x".repeat(Limits.SETTINGS_LENGTH_MAX) + "'}}"))
                .isEqualTo("42209");
    }

    @ParameterizedTest
    @CsvSource({
        "GET /, true",
        "GET /no/route, true",
        "GET /schemas/ids/1, true",
        "GET /subjects/s/versions/1, true",
        "POST /subjects/s, true",
        "GET /schemas/ids/2, false",
        "GET /subjects/s/versions/latest, false",
        "GET /subjects, false",
        "POST /subjects/s/versions, false"
    })
    void anOldImageAnswersOnlyWhatLaterRecordsLeaveAsItIs(String line, boolean answers) {
        registry.register("s", "a");
        Request request = Request.of(line.split(" ", 2)[0], line.split(" ", 2)[1], "{\"schema\":\"a\"}");

        assertThat(registry.api
                        .answerWithoutCatchingUp(request, registry.registry(), Rights.ALL, Reach.WHOLE)
                        .isPresent())
                .isEqualTo(answers);
    }
}
