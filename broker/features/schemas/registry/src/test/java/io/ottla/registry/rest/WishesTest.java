package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A field or parameter that Confluent's registry follows is followed here too, or its request is refused. */
class WishesTest {
    private static final String RULES = "'ruleSet':{'domainRules':[{'name':'encrypt','type':'ENCRYPT'}]}";

    private final TestRegistry registry = new TestRegistry();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            PUT /config               | 'compatibility':'FULL' | validateFields      | true          | 42203
            PUT /config/s             | 'compatibility':'FULL' | validateRules       | true          | 42203
            PUT /config               | 'compatibility':'FULL' | validateNewSchemas  | false         | 42203
            PUT /config               | 'compatibility':'FULL' | compatibilityPolicy | 'LENIENT'     | 42203
            PUT /config/s             | 'compatibility':'FULL' | aliasForDeks        | 't'           | 42203
            POST /subjects/s/versions | 'schema':'a'           | schemaTagsToAdd     | [{'tags':[]}] | 42201
            POST /subjects/s/versions | 'schema':'a b?'        | schemaTagsToRemove  | [{'tags':[]}] | 42201
            """)
    void aFieldThatCannotBeFollowedIsRefusedByName(String line, String rest, String name, String value, long code) {
        registry.register("s", "a");

        var answer = registry.json(line, "{" + rest + ",'" + name + "':" + value + "}");

        assertThat(answer).containsEntry("error_code", code);
        assertThat(answer.get("message")).asString().contains(name);
        assertThat(registry.log).hasSize(1);
        assertThat(registry.send(line, "{" + rest + "}").isOk()).isTrue();
    }

    @Test
    void fieldsThatAskForNothingPass() {
        String settings = "'validateFields':false,'validateNewSchemas':true,'compatibilityPolicy':'STRICT'";

        assertThat(registry.ask("PUT /config", "{" + settings + ",'validateRules':null}"))
                .contains(settings);
        assertThat(registry.post(
                        "s",
                        "{'schema':'a','schemaTagsToAdd':[],'schemaTagsToRemove':null,'propagateSchemaTags':false}"))
                .isEqualTo("1/1");
    }

    @Test
    void aSerializerThatPropagatesTagsWorksWhereThereAreNone() {
        assertThat(propagating("a")).isEqualTo("1/1");
        assertThat(propagating("a b?")).isEqualTo("2/2");
        assertThat(propagating("a")).isEqualTo("1/1");
        assertThat(registry.idAndVersion("POST /subjects/s", "{'schema':'a','propagateSchemaTags':true}"))
                .isEqualTo("1/1");
    }

    @Test
    void tagsOfTheLatestVersionAreNotLeftBehind() {
        registry.register("s", "a");
        registry.register("s", "a field_meta? tags?");

        assertThat(propagating("a field_meta? tags?")).isEqualTo("2/2");
        assertThat(propagating("a")).isEqualTo("42201");
        assertThat(propagating("a b?")).isEqualTo("42201");
        assertThat(registry.log).hasSize(2);

        registry.store(
                "{'keytype':'SCHEMA','subject':'s','version':3,'magic':1}",
                "{'subject':'s','version':3,'id':3,'schema':'confluent:tags'}");
        assertThat(propagating("a")).isEqualTo("42201");
        assertThat(registry.register("s", "a")).isEqualTo("1/1");
    }

    private String propagating(String schema) {
        return registry.post("s", "{'schema':'" + schema + "','propagateSchemaTags':true}");
    }

    @ParameterizedTest
    @CsvSource({
        "/schemas/ids/1?findTags=PII",
        "/schemas?resourceType=topic",
        "/schemas?associationType=key",
        "/schemas?lifecycle=WEAK"
    })
    void aParameterForTagsOrAssociationsIsRefused(String address) {
        registry.register("s", "a");

        assertThat(registry.ask("GET " + address)).isEqualTo("400");
    }

    @Test
    void serializersLearnThatThereAreNoAssociations() {
        assertThat(registry.ask("GET /associations/resources/-/orders?resourceType=topic&associationType=value"))
                .isEqualTo("404");
    }

    @Test
    void nullRemovesASetting() {
        registry.ask("PUT /config/s", "{'compatibility':'NONE','alias':'t'}");

        registry.ask("PUT /config/s", "{'compatibility':null,'compatibilityLevel':'FULL','alias':null}");
        assertThat(registry.ask("GET /config/s")).isEqualTo("{'compatibilityLevel':'FULL'}");
        registry.ask("PUT /config/s", "{'compatibility':null}");
        assertThat(registry.ask("GET /config/s")).isEqualTo("40408");
    }

    @Test
    void aContractAloneIsAddedToTheLatestSchema() {
        registry.register("r", "x");
        registry.post("s", TestRegistry.referring("@r", "r", "r", 1));
        registry.post("j", "{'schema':'a','schemaType':'JSON'}");

        assertThat(registry.ask("POST /subjects/s/versions", "{" + RULES + "}"))
                .contains("'version':2", RULES, "'name':'r'", "'schema':'@r'");
        assertThat(registry.post("s", "{'schema':null," + RULES + "}")).endsWith("/2");
        assertThat(registry.ask("POST /subjects/j/versions", "{'schema':'','metadata':{'properties':{'a':'1'}}}"))
                .contains("'version':2", "'schemaType':'JSON'", "'schema':'a'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            new | {'metadata':{}}
            s   | {'shema':'b'}
            s   | {'metadata':{},'schema':{'type':'int'}}
            s   | {'metadata':{},'references':[{'name':'r','subject':'s','version':1}]}
            """)
    void otherBodiesWithoutASchemaAreRefused(String subject, String body) {
        registry.register("s", "a");

        assertThat(registry.post(subject, body)).isEqualTo("42201");
    }

    @Test
    void theVersionMinusOneMakesAnEarlierSchemaTheLatestOnce() {
        registry.register("s", "a");
        registry.register("s", "a b?");

        assertThat(registry.post("s", "{'schema':'a','version':-1}")).isEqualTo("3/3");
        assertThat(registry.post("s", "{'schema':'a','version':-1}")).isEqualTo("3/3");
        assertThat(registry.idAndVersion("GET /subjects/s/metadata?key=confluent:version&value=3", ""))
                .isEqualTo("3/3");
    }

    @Test
    void aKnownSchemaGetsTheVersionThatItAsksForOrNone() {
        registry.register("s", "a");

        assertThat(registry.post("s", "{'schema':'a','version':1}")).isEqualTo("1/1");
        assertThat(registry.post("s", "{'schema':'a','version':7}")).isEqualTo("42201");
        assertThat(registry.ask(
                        "POST /subjects/s/versions", "{'schema':'a','version':2,'metadata':{'properties':{'a':'1'}}}"))
                .contains("'version':2", "{'a':'1','confluent:version':'2'}");
        assertThat(registry.post("s", "{'schema':'a','version':2,'metadata':{'properties':{'a':'1'}}}"))
                .isEqualTo("2/2");
        assertThat(registry.post("s", "{'schema':'a','version':3}")).isEqualTo("3/3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'schema':'a'}                            | true
            {'schema':'a b?'}                         | false
            {'schema':'a','version':-1}               | false
            {'schema':'a','propagateSchemaTags':true} | false
            {'metadata':{}}                           | false
            """)
    void aNodeThatIsCutOffGrantsNoWishThatDependsOnTheLatestVersion(String body, boolean answers) {
        registry.post("s", "{'schema':'a','metadata':{}}");
        Request request = Request.of("POST", "/subjects/s/versions", body.replace('\'', '"'));

        assertThat(registry.api
                        .answerWithoutCatchingUp(request, registry.registry(), Rights.ALL, Reach.CUT_OFF)
                        .isPresent())
                .isEqualTo(answers);
    }

    @Test
    void deletedVersionsAndReferrersAreListedOnRequest() {
        registry.register("r", "x");
        registry.post("s", TestRegistry.referring("@r", "r", "r", 1));
        registry.ask("DELETE /subjects/s");
        registry.register("s", "a");

        assertThat(registry.ask("GET /subjects/s/versions?deletedAsNegative=true"))
                .isEqualTo("[-1,2]");
        assertThat(registry.ask("GET /subjects/r/versions/1/referencedby")).isEqualTo("[]");
        assertThat(registry.ask("GET /subjects/r/versions/1/referencedby?deleted=true"))
                .isEqualTo("[2]");
    }

    @Test
    void schemasAreListedByTheirRules() {
        registry.register("plain", "a");
        registry.post("secret", "{'schema':'a'," + RULES + "}");

        assertThat(registry.ask("GET /schemas?ruleType=ENCRYPT"))
                .contains("secret")
                .doesNotContain("plain");
    }

    @Test
    void schemasAreListedByTheirAliases() {
        registry.register("long", "a");
        registry.register("other", "a");
        registry.ask("PUT /config/short", "{'alias':'long'}");

        assertThat(registry.ask("GET /schemas?subjectPrefix=sh")).isEqualTo("[]");
        assertThat(registry.ask("GET /schemas?subjectPrefix=sh&aliases=true"))
                .contains("'subject':'long'", "'aliases':['short']")
                .doesNotContain("other");
    }

    @Test
    void contextsAreFilteredAndNamedInReferences() {
        registry.register(":.c:r", "x");
        registry.post(":.c:s", TestRegistry.referring("@r", "r", "r", 1));

        assertThat(registry.ask("GET /contexts?contextPrefix=.c")).isEqualTo("['.c']");
        assertThat(registry.ask("GET /subjects/:.c:s/versions/1?referenceFormat=qualified"))
                .contains("'subject':':.c:r'");
    }

    @Test
    void theModesOfAContextAreDeletedRecursively() {
        registry.ask("PUT /mode/:.c:s", "{'mode':'READONLY'}");
        registry.ask("PUT /mode/s", "{'mode':'READONLY'}");

        registry.ask("DELETE /mode/:.c:?recursive=true");

        assertThat(registry.ask("GET /mode/:.c:s")).isEqualTo("40409");
        assertThat(registry.ask("GET /mode/s")).contains("READONLY");
    }
}
