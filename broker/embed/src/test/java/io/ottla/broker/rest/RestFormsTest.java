package io.ottla.broker.rest;

import static io.ottla.broker.rest.RestClient.codesIn;
import static io.ottla.broker.rest.RestClient.record;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.schemas.http.RegistryClient;
import io.ottla.broker.testing.StoredRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms v2 and v3, at one broker without logins. */
@Tag("full")
@Timeout(120)
class RestFormsTest {
    private static OttlaCluster cluster;
    private static RestClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = OttlaCluster.start(
                List.of(0),
                (_, settings) -> settings.set("ottla.rest.listener", ":0").set("ottla.schemas.listener", ":0"));
        client = RestClient.of(cluster.anyBroker());
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(
                            new NewTopic("keys", 7, (short) 1),
                            new NewTopic("keyless", 7, (short) 1),
                            new NewTopic("table", 1, (short) 1)
                                    .configs(Map.of("cleanup.policy", "compact", "max.message.bytes", "300"))))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<StoredRecord> stored(String topic) {
        return cluster.control().topic(topic).records();
    }

    private static List<String> values(String topic) {
        return stored(topic).stream().map(StoredRecord::valueText).toList();
    }

    @Test
    void v2StoresEachFormat() {
        assertThat(client.v2(
                        "binary", "formats", "{'records':[{'key':'aw==','value':'dg=='},{'key':'aw==','value':null}]}"))
                .isEqualTo("200 {'offsets':[{'partition':0,'offset':0,'error_code':null,'error':null},"
                        + "{'partition':0,'offset':1,'error_code':null,'error':null}],"
                        + "'key_schema_id':null,'value_schema_id':null}");
        client.v2(
                "json",
                "formats",
                "{'records':[{'key':'k','value':{ 'a': [1.10, 12345678901234567890, null, 'é😀'] }}]}");
        client.v2("string", "formats/partitions/0", "{'records':[{'value':'é😀'}]}");

        assertThat(stored("formats"))
                .map(record -> record.keyText() + "=" + record.valueText())
                .containsExactly("k=v", "k=null", "\"k\"={\"a\":[1.10,12345678901234567890,null,\"é😀\"]}", "null=é😀");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    json   | {'value':1},{'value':2,'headers':[]}    | 422 {'error_code':422,'message':'The field \\'headers
                    json   | {'value':1},{'value':2,'partition':1}   | 404 {'error_code':40402,
                    json   | {'value':1},{'value':2,'partition':0.5} | 422 {'error_code':422,'message':'\\'partition
                    json   | {'value':1},{'value':}                  | 400 {'error_code':400,'message':'The body is not valid
                    json   | {'value':1,'value':2}                   | 422 {'error_code':422,
                    json   | ``                                      | 422 {'error_code':422,
                    binary | {'value':'dg=='},{'value':'a b'}        | 400 {'error_code':400,'message':'records[1]: The value
                    string | {'value':'\\ud800'}                      | 400 {'error_code':400,
                    avro   | {'value':1}                             | 422 {'error_code':42202,
                    avro   | {'key':1}                               | 422 {'error_code':42201,
                    xml    | {'value':1}                             | 415 {'error_code':415,
                    """)
    void aMistakeInV2StoresNothing(String format, String records, String response) {
        client.v2("json", "mistakes", "{'records':[{'value':'sound'}]}");

        assertThat(client.v2(format, "mistakes", "{'records':[" + records + "]}"))
                .startsWith(response);
        assertThat(values("mistakes")).containsOnly("\"sound\"");
    }

    @Test
    void keysGoWhereJavasProducerPutsThem() {
        String records = IntStream.range(0, 200)
                .mapToObj(index -> "{'key':'" + "k".repeat(index % 40) + "','value':'" + index + "'}")
                .collect(Collectors.joining(","));

        assertThat(codesIn(client.v2("string", "keys", "{'records':[" + records + "]}")))
                .hasSize(200)
                .containsOnly("null");
        assertThat(stored("keys"))
                .hasSize(200)
                .allMatch(record -> record.partition()
                        == Utils.toPositive(Utils.murmur2(record.keyText().getBytes(UTF_8))) % 7);
    }

    @Test
    void recordsWithoutKeysKeepTheirOrderOverSeveralBatches() {
        List<String> values = IntStream.range(0, 3_000)
                .mapToObj(index -> index + "x".repeat(1_000))
                .toList();
        String records =
                values.stream().map(value -> "{'value':'" + value + "'}").collect(Collectors.joining(","));

        assertThat(client.v2("string", "keyless", "{'records':[" + records + "]}"))
                .contains("'offset':2999,");
        assertThat(values("keyless").equals(values)).isTrue();
    }

    @Test
    void aRecordThatTheTopicRefusesLeavesTheOthersAlone() {
        String response = client.v2(
                "string",
                "table",
                "{'records':[{'key':'a','value':'1'},{'value':'no key'},{'key':'b','value':'2'},{'key':'c','value':'"
                        + "x".repeat(300) + "'},{'key':'d','value':'3'}]}");

        assertThat(codesIn(response)).containsExactly("null", "1", "null", "1", "null");
        assertThat(values("table")).containsExactly("1", "2", "3");
    }

    @Test
    void v3HasHeadersAndTimestamps() {
        String clusterId = client.get("/v3/clusters").replaceAll(".*'cluster_id':'([^']+)'.*", "$1");

        assertThat(
                        client.v3(
                                "whole",
                                "{'partition_id':0,'timestamp':'2026-03-01T13:00:00.5+01:00','key':{'data':'aw==','type':'BINARY'},"
                                        + "'headers':[{'name':'h','value':'dg=='},{'name':'h'}],'value':{'type':'JSON','data':[1]}}"))
                .isEqualTo(
                        "200 {'error_code':200,'cluster_id':'" + clusterId + "','topic_name':'whole','partition_id':0,"
                                + "'offset':0,'timestamp':'2026-03-01T12:00:00.500Z','key':{'type':'BINARY','size':1},"
                                + "'value':{'type':'JSON','size':3}}\r\n");
        StoredRecord record = stored("whole").getFirst();
        assertThat(record.timestampMs()).isEqualTo(1_772_366_400_500L);
        assertThat(record.headers())
                .map(header -> header.key() + header.valueText())
                .containsExactly("hv", "hnull");
    }

    @Test
    void v3ReportsOnEachRecordUntilTheSyntaxIsWrong() {
        String response = client.v3(
                "reports",
                record("1") + "{'valu':{'data':[{}]}}\n{'partition_id':9} {'value':{'type':'BINARY','data':1}}"
                        + record("2") + "{'value':{]}}" + record("never"));

        assertThat(codesIn(response)).containsExactly("200", "400", "40403", "400", "200", "400");
        assertThat(values("reports")).containsExactly("1", "2");
        assertThat(client.v3("reports", " ")).startsWith("422 ");
        assertThat(client.v3("reports", "[" + record("3") + "]")).startsWith("400 ");
    }

    @Test
    void aStreamGetsItsReportsWhileItIsOpen() throws IOException {
        try (RestClient.OpenStream stream = client.stream("stream")) {
            stream.send(record("1") + "{'value':{'type':'STRING','da");
            assertThat(stream.report()).contains("'offset':0");
            stream.send("ta':'}{'}}\n");
            assertThat(stream.report()).contains("'offset':1");
            stream.send("");
            assertThat(stream.report()).isEqualTo("end");
        }
        assertThat(values("stream")).containsExactly("1", "}{");
    }

    @Test
    void aLongBodyInV3IsStoredInPortions() {
        String response = client.v3("long", record("x").repeat(25_000));

        assertThat(codesIn(response)).hasSize(25_000).containsOnly("200");
        assertThat(response.lines().toList().getLast()).contains("'offset':24999,");
    }

    @Test
    void aBatchInV3ReportsByIds() {
        String path = RestClient.V3 + "entries/records:batch";

        assertThat(
                        client.post(
                                path,
                                "application/json",
                                "{'entries':[{'id':'a','value':{'type':'BINARY','data':'!'}},{'id':'b','value':{'type':'JSON','data':1}}]}"))
                .matches(
                        "207 \\{'successes':\\[\\{'id':'b',.*'offset':0.*'failures':\\[\\{'error_code':400,.*'id':'a'}]}");
        assertThat(client.post(path, "application/json", "{'entries':[{'id':'a'},{'id':'a'}]}"))
                .startsWith("400 ");
        assertThat(values("entries")).containsExactly("1");
    }

    @Test
    void schemasComeFromTheRegistry() {
        String data = "{'fields':['id']}";
        String first = client.v2("avro", "typed", "{'value_schema':'id','records':[{'value':" + data + "}]}");
        int id = RegistryClient.of(cluster.anyBroker()).idOf("typed-value", "id");
        assertThat(first).endsWith("'key_schema_id':null,'value_schema_id':" + id + "}");

        assertThat(client.v2("avro", "typed", "{'value_schema_id':" + id + ",'records':[{'value':" + data + "}]}"))
                .startsWith("200 ");
        assertThat(client.v2("protobuf", "typed", "{'value_schema_id':" + id + ",'records':[{'value':1}]}"))
                .startsWith("422 {'error_code':42205");
        String reports = client.v3(
                "typed",
                "{'value':{'data':" + data + "}}{'value':{'data':7}}{'value':{'schema_version':2,'data':" + data
                        + "}}{'key':{'data':" + data + "}}");

        assertThat(codesIn(reports)).containsExactly("200", "42203", "42205", "42205");
        assertThat(reports)
                .contains("{'type':'AVRO','subject':'typed-value','schema_id':" + id + ",'schema_version':1,");
        assertThat(values("typed")).hasSize(3).containsOnly("\0\0\0\0" + (char) id + "id");
    }

    @Test
    void aRequestBeyondALimitIsRefused() {
        assertThat(client.v2("json", "limits", "{'records':[" + "{},".repeat(20_000) + "{}]}"))
                .startsWith("413 ")
                .contains("20000 records");
        assertThat(client.v2("json", "limits", " ".repeat((8 << 20) + 1))).startsWith("413 ");
        assertThat(client.v2("json", "no!name", "{'records':[{}]}")).startsWith("404 {'error_code':40401");
        assertThat(client.v3("no!name", "{}")).startsWith("404 {'error_code':40403");
    }

    @Test
    void aWebPageCannotPost() {
        client.v3("pages", record("of a program"));

        assertThat(client.with("Origin", client.url()).v3("pages", record("of a page")))
                .startsWith("403 ");
        assertThat(client.post(RestClient.V3 + "pages/records", "text/plain", record("of a form")))
                .startsWith("415 ");
        assertThat(client.post("/topics/pages", "application/json", "{'records':[{'value':'test'}]}"))
                .startsWith("415 ");
        assertThat(values("pages")).containsExactly("of a program");
    }
}
