package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Fills the registry of {@link StoredSchemasTest}. Some of these schemas and changes are refused by later releases. In all
 * texts, an apostrophe stands for a quote.
 */
final class SampleSchemas {
    /** Divides the method, the path, the body and the answer in a line of the transcript. */
    static final String TAB = "\t";

    /** The topic that validates its records. */
    static final String CHECKED = "checked";

    /** The highest id that the default context has given. */
    static final int LAST_ID = 30;

    private static final HttpClient HTTP =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    private static final String AVRO = "AVRO";
    private static final String PROTOBUF = "PROTOBUF";
    private static final String JSON = "JSON";
    private static final String STRING = "'string'";
    private static final String PROTO3 = "syntax = 'proto3'; ";

    private final String url;

    /** The requests whose answers must stay the same. */
    private final List<String> questions = new ArrayList<>();

    private SampleSchemas(String url) {
        this.url = url;
    }

    /** Returns the transcript: requests that change nothing more, each with its answer. */
    static List<String> fill(String url) {
        SampleSchemas sample = new SampleSchemas(url);
        sample.addValidated();
        sample.addReferences();
        sample.addContracts();
        sample.addDoubtfulChanges();
        sample.addReferencesWithOneName();
        sample.addDeleted();
        sample.addSettings();
        sample.note("GET", "/subjects?deleted=true", "");
        sample.note("GET", "/subjects", "");
        return sample.questions.stream()
                .distinct()
                .map(question -> question + TAB + ask(url, question))
                .toList();
    }

    /** Sends the request of a line. Returns the status, a blank and the body. */
    static String ask(String url, String line) {
        String[] parts = line.split(TAB, -1);
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + parts[1]))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(parts[2]))
                .build();
        var answer =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        return answer.statusCode() + " " + answer.body();
    }

    /** The first number or word under a name in an answer. */
    static String field(String name, String answer) {
        Matcher value = Pattern.compile('"' + name + "\":\"?([\\w-]+)").matcher(answer);
        assertThat(value.find()).as("%s in %s", name, answer).isTrue();
        return value.group(1);
    }

    /** The schemas of the validating topic get the ids 1 and 2. Protoc refuses the second, for both of its names. */
    private void addValidated() {
        add(CHECKED + "-key", AVRO, STRING, "");
        add(
                CHECKED + "-value",
                PROTOBUF,
                PROTO3 + "message Note { string foo_bar = 1; string fooBar = 2; Size size = 3; }"
                        + " enum Size { UNKNOWN = 0; } enum Colour { UNKNOWN = 0; }",
                "");
    }

    private void addReferences() {
        add("address", AVRO, record("Address", "{'name':'city','type':'string'}"), "");
        add("person", AVRO, record("Person", "{'name':'home','type':'Address'}"), references("Address address 1"));
        add("money", PROTOBUF, PROTO3 + "message Money { int64 cents = 1; }", "");
        add(
                "invoice",
                PROTOBUF,
                PROTO3 + "import 'money.proto'; import 'google/protobuf/timestamp.proto';"
                        + " message Invoice { map<string, Money> items = 1; google.protobuf.Timestamp due = 2; }",
                references("money.proto money 1"));
        add("tag", JSON, "{'type':'string','maxLength':8}", "");
        add("post", JSON, "{'type':'array','items':{'$ref':'tag.json'}}", references("tag.json tag 1"));
    }

    /** Metadata and rules are part of a schema's GUID, and pass on to the next version. */
    private void addContracts() {
        String metadata = ",'metadata':{'tags':{'Card.number':['PII']},'properties':{'owner':'billing'},"
                + "'sensitive':['owner']}";
        String rules = ",'ruleSet':{'domainRules':[{'name':'long','kind':'CONDITION','mode':'WRITE','type':'CEL',"
                + "'tags':['PII'],'params':{'a':'b'},'expr':'size(message.number) > 8','onFailure':'DLQ'}],"
                + "'migrationRules':[{'name':'up','kind':'TRANSFORM','mode':'UPGRADE','type':'JSONATA','expr':'$'}]}";
        String number = "{'name':'number','type':'string'}";
        add("card", AVRO, record("Card", number), metadata + rules);
        add("card", AVRO, record("Card", number + ",{'name':'year','type':'int','default':0}"), "");
        add("owned", JSON, "{'type':'boolean'}", metadata);
        add("ruled", PROTOBUF, PROTO3 + "message Card { string number = 1; }", rules);
    }

    /** A decimal changes its scale, and a Protobuf file its package. */
    private void addDoubtfulChanges() {
        set("/config/price", "{'compatibility':'FULL_TRANSITIVE'}");
        for (int scale : List.of(2, 4)) {
            add("price", AVRO, "{'type':'bytes','logicalType':'decimal','precision':9,'scale':" + scale + "}", "");
        }
        for (String name : List.of("shop.v1", "billing")) {
            add("moved", PROTOBUF, PROTO3 + "package " + name + "; message Order { string id = 1; }", "");
        }
    }

    /** In each format, an order refers to version 2 of an id, and through its customer to version 1. */
    private void addReferencesWithOneName() {
        for (String format : List.of("json", "avro", "proto")) {
            set("/config/id-" + format, "{'compatibility':'NONE'}");
        }
        add("id-json", JSON, "{'type':'string'}", "");
        add("id-json", JSON, "{'type':'integer'}", "");
        add("customer-json", JSON, "{'properties':{'id':{'$ref':'id.json'}}}", references("id.json id-json 1"));
        add(
                "order-json",
                JSON,
                "{'properties':{'id':{'$ref':'id.json'},'by':{'$ref':'customer.json'}}}",
                references("customer.json customer-json 1", "id.json id-json 2"));

        add("id-avro", AVRO, record("Id", "{'name':'value','type':'string'}"), "");
        add("id-avro", AVRO, record("Id", "{'name':'value','type':'long'}"), "");
        add("customer-avro", AVRO, record("Customer", "{'name':'id','type':'Id'}"), references("Id id-avro 1"));
        add(
                "order-avro",
                AVRO,
                record("Order", "{'name':'id','type':'Id'},{'name':'by','type':'Customer'}"),
                references("Customer customer-avro 1", "Id id-avro 2"));

        add("id-proto", PROTOBUF, PROTO3 + "message Id { string value = 1; }", "");
        add("id-proto", PROTOBUF, PROTO3 + "message Id { int64 value = 1; }", "");
        String importsId = PROTO3 + "import 'id.proto'; ";
        add(
                "customer-proto",
                PROTOBUF,
                importsId + "message Customer { Id id = 1; }",
                references("id.proto id-proto 1"));
        add(
                "order-proto",
                PROTOBUF,
                importsId + "import 'customer.proto'; message Order { Id id = 1; Customer by = 2; }",
                references("customer.proto customer-proto 1", "id.proto id-proto 2"));
    }

    /** The last id of the default context is deleted for good. */
    private void addDeleted() {
        String id = register("retired", body(AVRO, "'float'", ""));
        change("DELETE", "/subjects/retired", "");
        note("GET", "/subjects/retired/versions/1?deleted=true", "");
        note("GET", "/schemas/ids/" + id, "");
        assertThat(register("erased", body(AVRO, "'double'", ""))).asInt().isEqualTo(LAST_ID);
        change("DELETE", "/subjects/erased", "");
        change("DELETE", "/subjects/erased?permanent=true", "");
    }

    /** Each of these subjects takes its level from another scope. */
    private void addSettings() {
        add(":.strict:words", AVRO, STRING, "");
        add(":.plain:numbers", AVRO, "'int'", "");
        set("/config", "{'compatibility':'FORWARD'}");
        set("/config/:.strict:", "{'compatibility':'FULL'}");
        set("/config/:.strict:words", "{'normalize':true}");
        set("/config/person", "{'compatibilityGroup':'major','defaultMetadata':{'properties':{'team':'crm'}}}");
        set("/config/people", "{'alias':'person'}");
        set("/config/:.__GLOBAL:", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        set("/mode/:.frozen:", "{'mode':'READONLY'}");
        set("/mode/archive", "{'mode':'IMPORT'}");
        note("GET", "/subjects/people/versions/1", "");
        for (String subject : List.of(":.strict:words", ":.plain:numbers", "person", "price", "tag")) {
            note("GET", "/config/" + subject + "?defaultToGlobal=true", "");
        }
    }

    /** Registers a version, and notes how consumers and producers find it. */
    private void add(String subject, String type, String schema, String moreFields) {
        String body = body(type, schema, moreFields);
        String id = register(subject, body);
        String stored = change("GET", "/subjects/" + subject + "/versions/latest", "");
        note("GET", "/subjects/" + subject + "/versions/" + field("version", stored), "");
        note("GET", "/schemas/ids/" + id + "?subject=" + subject, "");
        note("GET", "/schemas/guids/" + field("guid", stored), "");
        if (type.equals(PROTOBUF)) {
            note("GET", "/schemas/ids/" + id + "?format=serialized", "");
        }
        note("POST", "/subjects/" + subject, body);
    }

    /** Returns the id. */
    private String register(String subject, String body) {
        return field("id", change("POST", "/subjects/" + subject + "/versions", body));
    }

    private void set(String path, String body) {
        change("PUT", path, quoted(body));
        note("GET", path, "");
    }

    private String change(String method, String path, String body) {
        String answer = ask(url, String.join(TAB, method, path, body));
        assertThat(answer).as(path).startsWith("200 ");
        return answer;
    }

    private void note(String method, String path, String body) {
        questions.add(String.join(TAB, method, path, body));
    }

    private static String body(String type, String schema, String moreFields) {
        return quoted("{'schemaType':'" + type + "','schema':'" + schema.replace("'", "\\'") + "'" + moreFields + "}");
    }

    private static String record(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    /** @param references each as its name, its subject and its version */
    private static String references(String... references) {
        List<String> objects = new ArrayList<>();
        for (String reference : references) {
            objects.add("{'name':'%s','subject':'%s','version':%s}".formatted((Object[]) reference.split(" ", -1)));
        }
        return ",'references':[" + String.join(",", objects) + "]";
    }

    private static String quoted(String text) {
        return text.replace('\'', '"');
    }
}
