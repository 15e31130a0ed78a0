package io.ottla.registry.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.registry.TestRegistry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Records name their schema by its GUID, so a schema has the one that its registry has told the clients. */
class GuidsTest {
    private static final String KEY = "{'keytype':'SCHEMA','subject':'s','version':1,'magic':1}";
    private static final String METADATA = "'metadata':{'properties':{'owner':'x'}}";

    private final TestRegistry registry = new TestRegistry();

    /** @param hashed has # for the byte 1 */
    private static String md5(String hashed) throws Exception {
        byte[] bytes = hashed.replace('#', '\1').getBytes(StandardCharsets.UTF_8);
        ByteBuffer digest = ByteBuffer.wrap(MessageDigest.getInstance("MD5").digest(bytes));
        return new UUID(digest.getLong(), digest.getLong()).toString();
    }

    private static String asInRelease1() throws Exception {
        return md5("a{\"properties\":{\"owner\":\"x\"}}");
    }

    private Object storedGuid() {
        return registry.json("GET /subjects/s/versions/1", "").get("guid");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'metadata':{} | a#
            'metadata':{'sensitive':['q','p'],'properties':{'q':2,'p':'1'},'tags':{'g':['z','y'],'f':[]}} | a#fgyzp1q2pq
            'ruleSet':{'domainRules':[{'name':'n'}]} | a#nTRANSFORMWRITEREAD
            'ruleSet':{'enableAt':'CLIENT','encodingRules':[{'name':'e'}],'migrationRules':[{'name':'m'}]} \
                | a#mTRANSFORMWRITEREADeTRANSFORMWRITEREADCLIENT
            'metadata':{},'ruleSet':{'domainRules':[{'disabled':true,'onFailure':'F','onSuccess':'S','expr':'E', \
                'params':{'l':'2','k':'1'},'tags':['u','t'],'type':'T','mode':'READ','kind':'CONDITION','doc':'D', \
                'name':'N'}]} | a##NDCONDITIONREADTtuk1l2ESF#
            """)
    void aContractIsHashedAsConfluentDoes(String contract, String hashed) throws Exception {
        registry.store(KEY, "{'id':5,'schema':'a'," + contract + "}");
        TestRegistry own = new TestRegistry();

        assertThat(storedGuid()).isEqualTo(md5(hashed));
        assertThat(registry.ask("GET /schemas/guids/" + md5(hashed))).contains("'schema':'a'");
        assertThat(own.json("POST /subjects/s/versions", "{'schema':'a'," + contract + "}"))
                .containsEntry("guid", md5(hashed));
    }

    @Test
    void theStoredDigestOfEncryptedMetadataIsItsGuid() {
        String metadata = "'metadata':{'properties':{'__enc__':'true','key':'AQID'},'sensitive':['key']}";

        registry.store(KEY, "{'id':5,'md5':'AAAAAAAAAAEAAAAAAAAAAg==','schema':'a'," + metadata + "}");

        assertThat(storedGuid()).isEqualTo(new UUID(1, 2).toString());
        assertThat(registry.ask("GET /schemas/guids/" + new UUID(1, 2))).contains(metadata);
        assertThat(registry.ask(
                        "POST /subjects/s/versions", "{'metadata':{'properties':{'key':'clear'},'sensitive':['key']}}"))
                .contains("'version':2", "'key':'clear'")
                .doesNotContain("__enc__");
    }

    @Test
    void aDamagedDigestIsComputedAnew() throws Exception {
        registry.store(KEY, "{'id':5,'md5':'?','schema':'a'}");

        assertThat(storedGuid()).isEqualTo(md5("a"));
    }

    @Test
    void aSchemaOfRelease1KeepsItsGuidAndIdAndIsFoundByConfluentsToo() throws Exception {
        registry.store(KEY, "{'id':5,'guid':'" + asInRelease1() + "','schema':'a'," + METADATA + "}");

        assertThat(registry.json("POST /subjects/t/versions", "{'schema':'a'," + METADATA + "}"))
                .containsEntry("id", 5L)
                .containsEntry("guid", asInRelease1());
        assertThat(storedGuid()).isEqualTo(asInRelease1());
        assertThat(registry.ask("GET /schemas/guids/" + md5("a#ownerx"))).contains("'schema':'a'");
    }

    @Test
    void aSchemaOfConfluentIsStillFoundByTheGuidThatRelease1HasServed() throws Exception {
        registry.store(KEY, "{'id':5,'schema':'a'," + METADATA + "}");
        registry.ask("DELETE /subjects/s/versions/1");
        registry.compactAndRestart();

        assertThat(registry.ask("GET /schemas/guids/" + asInRelease1())).contains("'schema':'a'");
        assertThat(registry.ask("GET /schemas/guids/" + md5("a#ownerx"))).contains("'schema':'a'");
    }

    @Test
    void anImportGetsItsGuidOrIsRefused() {
        String guid = "'guid':'" + new UUID(1, 2) + "'";
        registry.ask("PUT /mode", "{'mode':'IMPORT'}");
        registry.post("s", "{'schema':'a','id':1}");

        assertThat(registry.post("s", "{'schema':'a','id':1," + guid + "}")).isEqualTo("42205");
        assertThat(registry.ask("POST /subjects/t/versions", "{'schema':'a','id':1," + guid + "}"))
                .contains(guid);
        assertThat(registry.post("u", "{'schema':'b','id':2," + guid + "}")).isEqualTo("42205");
        assertThat(registry.post("u", "{'schema':'b','id':2}")).isEqualTo("2/1");
    }

    @Test
    void aGuidNamesItsIdInEachContext() throws Exception {
        registry.register(":.c:s", "a");
        registry.register("first", "z");
        registry.register("s", "a");
        registry.register("t", "a");

        assertThat(registry.ask("GET /schemas/guids/" + md5("a") + "/ids"))
                .isEqualTo("[{'context':'.','id':2},{'context':'.c','id':1}]");
        assertThat(registry.ask("GET /schemas/guids/" + md5("other") + "/ids")).isEqualTo("[]");
    }
}
