package io.ottla.registry.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Registers schemas with metadata and rules. */
class ContractTest {
    private static final String RULES = "'ruleSet':{'domainRules':[{'name':'encrypt','kind':'TRANSFORM'}]}";

    private final TestRegistry registry = new TestRegistry();

    @Test
    void aProducerWithoutTheRulesGetsTheVersionThatHasThem() {
        registry.post("s", "{'schema':'a'," + RULES + "}");

        assertThat(registry.register("s", "a")).isEqualTo("1/1");
        assertThat(registry.ask("GET /schemas/ids/1")).contains(RULES);
    }

    @Test
    void theNextVersionInheritsTheRules() {
        registry.post("s", "{'schema':'a'," + RULES + "}");

        assertThat(registry.register("s", "a b?")).isEqualTo("2/2");
        assertThat(registry.ask("GET /schemas/ids/2")).contains(RULES);
    }

    @Test
    void otherMetadataMakesAnotherVersion() {
        registry.post("s", "{'schema':'a','metadata':{'properties':{'major':'1'}}}");

        assertThat(registry.post("s", "{'schema':'a','metadata':{'properties':{'major':'2'}}}"))
                .isEqualTo("2/2");
        assertThat(registry.idAndVersion("GET /subjects/s/metadata?key=major&value=1", ""))
                .isEqualTo("1/1");
        assertThat(registry.ask("GET /subjects/s/metadata?key=major&value=3")).isEqualTo("40403");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'metadata':{'tags':{},'properties':{'a':'1'},'sensitive':[]} | 'metadata':{'properties':{'a':'1'}} | 1/1
            'metadata':{'properties':{'a':1}} | 'metadata':{'properties':{'a':'1'}} | 1/1
            'metadata':{'sensitive':['b','a']} | 'metadata':{'sensitive':['a','b']} | 1/1
            'metadata':{'a':1e400} | 'metadata':{'a':1e400} | 1/1
            'ruleSet':{'r':[{'name':'a','disabled':false}]} | 'ruleSet':{'r':[{'name':'a','type':null}]} | 1/1
            'ruleSet':{'r':[{'name':'a','disabled':true}]} | 'ruleSet':{'r':[{'name':'a'}]} | 2/2
            'ruleSet':{'r':[{'name':'a'},{'name':'b'}]} | 'ruleSet':{'r':[{'name':'b'},{'name':'a'}]} | 2/2
            'metadata':{'properties':{'a':false}} | 'metadata':{} | 2/2
            """)
    void aContractIsKnownAfterAClientHasWrittenItAgain(String stored, String sent, String outcome) {
        registry.post("s", "{'schema':'a'," + stored + "}");

        assertThat(registry.post("s", "{'schema':'a'," + sent + "}")).isEqualTo(outcome);
    }

    @Test
    void theNumberThatConfluentStoresInMetadataBelongsToItsVersion() {
        registry.post("s", "{'schema':'a','metadata':{'properties':{'owner':'x','confluent:version':'1'}}}");

        assertThat(registry.post("s", "{'schema':'a','metadata':{'properties':{'owner':'x'}}}"))
                .isEqualTo("1/1");
        assertThat(registry.ask("POST /subjects/s/versions", "{'schema':'a b?'}"))
                .contains("{'owner':'x'}");
    }

    @Test
    void defaultsAndOverridesAreMergedOnce() {
        registry.ask(
                "PUT /config",
                "{'defaultMetadata':{'properties':{'a':'default','b':'default'}},'overrideMetadata':{'properties':{'c':'forced'}},'defaultRuleSet':{'domainRules':[{'name':'encrypt'},{'name':'check'}]}}");
        String body = "{'schema':'a','metadata':{'properties':{'b':'own','c':'own'}}," + RULES + "}";

        assertThat(registry.ask("POST /subjects/s/versions", body))
                .contains(
                        "{'a':'default','b':'own','c':'forced'}",
                        "[{'name':'encrypt','kind':'TRANSFORM'},{'name':'check'}]");
        assertThat(registry.post("s", body)).isEqualTo("1/1");
    }

    @Test
    void onlyVersionsOfOneCompatibilityGroupAreCompared() {
        registry.ask("PUT /config/s", "{'compatibilityGroup':'major'}");
        registry.post("s", "{'schema':'a','metadata':{'properties':{'major':'1'}}}");

        assertThat(registry.register("s", "b")).isEqualTo("409");
        assertThat(registry.post("s", "{'schema':'b','metadata':{'properties':{'major':'2'}}}"))
                .isEqualTo("2/2");
    }
}
