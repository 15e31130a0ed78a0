package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.formats.avro.AvroFormat;
import io.ottla.formats.json.JsonFormat;
import io.ottla.formats.protobuf.ProtobufFormat;
import io.ottla.registry.format.Outline;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The names by which a file's imports are found. */
class OutlinesTest {
    @Test
    void avroNeedsTheTypesThatItDoesNotDefine() throws Exception {
        Outline outline = new AvroFormat().outlineOf("""
            {"type": "record", "name": "A", "namespace": "p", "fields": [
              {"name": "a", "type": ["null", "A", "B", {"type": "map", "values": "q.C"}], "default": "None"},
              {"name": "b", "type": {"type": "record", "name": "r.D", "fields": [{"name": "c", "type": {"type": "E"}}]}}]}
            """);

        assertThat(outline).isEqualTo(new Outline(List.of("p.A", "r.D"), List.of("p.B", "q.C", "r.E")));
    }

    @Test
    void protobufNeedsTheImportsThatAreNotBuiltIn() throws Exception {
        String text = "import public 'a/b.proto'; import 'google/protobuf/any.proto'; // import 'c.proto';";

        assertThat(new ProtobufFormat().outlineOf(text).needed()).containsExactly("a/b.proto");
    }

    @Test
    void jsonNeedsTheReferencesThatLeadOutOfItsText() throws Exception {
        Outline outline = new JsonFormat().outlineOf("""
            {"$id": "urn:a", "const": {"$ref": "data.json"}, "components": {"c": {"$ref": "c.json"}},
             "anyOf": [{"$ref": "b.json#/x"}, {"$ref": "#/components/c"}, {"$ref": "http://json-schema.org/draft-07/schema#"}]}
            """);

        assertThat(outline).isEqualTo(new Outline(List.of("urn:a"), List.of("b.json", "c.json")));
    }
}
