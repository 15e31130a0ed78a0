package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.formats.avro.AvroFormat;
import io.ottla.formats.json.JsonFormat;
import io.ottla.formats.protobuf.ProtobufFormat;
import io.ottla.registry.format.Format;
import io.ottla.registry.image.Contract;
import io.ottla.registry.image.Schema;
import io.ottla.registry.parse.Parser;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the fields that each format gives the columns of a table. Apostrophes stand for quotes. */
class FieldsTest {
    private static List<String> fields(Format format, String text) throws Exception {
        Schema schema = new Schema(format.type(), text.replace('\'', '"'), List.of(), Contract.NONE);
        return new Parser(List.of(format))
                .parse(schema, ".", _ -> Optional.empty()).fields(Optional.empty()).stream()
                        .map(field -> (field.name() + " " + field.type() + " " + field.absence() + " "
                                        + field.implied().orElse(""))
                                .strip())
                        .toList();
    }

    @Test
    void avroHasUnionsAndLogicalTypes() throws Exception {
        assertThat(fields(new AvroFormat(), """
                {'type':'record','name':'A','fields':[
                  {'name':'a','type':['null','int','double']}, {'name':'b','type':'boolean','default':true},
                  {'name':'c','type':{'type':'int','logicalType':'date'}},
                  {'name':'d','type':{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}}]}"""))
                .containsExactly("a NUMBER NULL", "b BOOLEAN LEFT_OUT", "c TEXT IMPOSSIBLE", "d NUMBER IMPOSSIBLE");
        assertThat(fields(new AvroFormat(), "'long'")).containsExactly("INTEGER IMPOSSIBLE");
    }

    @Test
    void protobufImpliesTheFieldsWithoutPresence() throws Exception {
        assertThat(fields(new ProtobufFormat(), """
                syntax = 'proto3';
                import 'google/protobuf/wrappers.proto';
                message A { int64 a = 1; optional bool b = 2; repeated string c = 3; google.protobuf.DoubleValue d = 4; }"""))
                .containsExactly(
                        "a INTEGER LEFT_OUT 0", "b BOOLEAN LEFT_OUT", "c JSON LEFT_OUT []", "d NUMBER LEFT_OUT");
    }

    @Test
    void jsonSchemaHasBranchesAndReferences() throws Exception {
        assertThat(fields(new JsonFormat(), """
                {'type':'object','required':['b'],'properties':{
                  'a':{'oneOf':[{'type':'null'},{'type':'integer'}]}, 'b':{'enum':['new',1]}, 'c':{'$ref':'#'}}}"""))
                .containsExactly("a INTEGER NULL", "b TEXT IMPOSSIBLE", "c JSON LEFT_OUT");
    }
}
