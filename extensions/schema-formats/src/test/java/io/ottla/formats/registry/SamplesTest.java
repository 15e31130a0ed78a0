package io.ottla.formats.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.formats.avro.AvroFormat;
import io.ottla.formats.json.JsonFormat;
import io.ottla.formats.protobuf.ProtobufFormat;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that a sample shows the fields of its schema, and can be sent as it is. Apostrophes stand for quotes. */
class SamplesTest {
    private static ParsedSchema parse(Format format, String text) throws Exception {
        return format.parse(Source.of(text.replace('\'', '"')), Format.Strictness.STRICT, Footprint.unlimited());
    }

    private static String sentSample(ParsedSchema schema) throws Exception {
        String sample = schema.sample(Optional.empty()).orElseThrow();
        assertThat(schema.fromJson(sample)).isNotEmpty();
        return sample.replace('"', '\'');
    }

    @Test
    void avroHasLogicalTypesAndEndsAtACycle() throws Exception {
        ParsedSchema schema = parse(new AvroFormat(), """
                {'type':'record','name':'A','fields':[
                  {'name':'note','type':['null','string']}, {'name':'next','type':['A','null']},
                  {'name':'parts','type':{'type':'array','items':'A'}},
                  {'name':'rates','type':{'type':'map','values':'float'}},
                  {'name':'state','type':{'type':'enum','name':'S','symbols':['NEW']}},
                  {'name':'hash','type':{'type':'fixed','name':'H','size':4}},
                  {'name':'id','type':{'type':'string','logicalType':'uuid'}},
                  {'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},
                  {'name':'sum','type':{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}}]}""");

        assertThat(sentSample(schema))
                .startsWith("{'note':'','next':null,'parts':[],'rates':{'key':0.5},'state':'NEW'");
    }

    @Test
    void protobufHasOneFieldOfAOneofAndTheChosenMessage() throws Exception {
        ParsedSchema schema = parse(new ProtobufFormat(), """
                syntax = 'proto3';
                import 'google/protobuf/timestamp.proto';
                import 'google/protobuf/any.proto';
                message A {
                  oneof way { string card_id = 1; int32 cash = 2; }
                  A next = 3; repeated B parts = 4; map<int32, A> others = 5;
                  google.protobuf.Timestamp at = 6; google.protobuf.Any extra = 7;
                }
                message B { bool paid = 1; }""");

        assertThat(sentSample(schema)).startsWith("{'card_id':'','parts':[{'paid':false}],'others':{},'at':'2030");
        assertThat(schema.sample(Optional.of("B"))).hasValue("{\"paid\":false}");
    }

    @Test
    void jsonSchemaKeepsBoundsAndListedValues() throws Exception {
        ParsedSchema schema = parse(new JsonFormat(), """
                {'type':'object','required':['a'],'properties':{
                  'a':{'type':'integer','exclusiveMinimum':3}, 'b':{'enum':['new']}, 'c':{'$ref':'#'},
                  'd':{'type':'array','items':{'oneOf':[{'type':'string','minLength':2},{'type':'null'}]}}}}""");

        assertThat(sentSample(schema)).isEqualTo("{'a':4,'b':'new','d':['xx']}");
    }

    @Test
    void aSchemaWithHugeValuesHasNoSample() throws Exception {
        StringBuilder doubling = new StringBuilder("syntax = 'proto3';");
        for (int level = 0; level < 40; level++) {
            doubling.append("message M" + level + " { M" + (level + 1) + " a = 1; M" + (level + 1) + " b = 2; }");
        }

        assertThat(List.of(
                        parse(new ProtobufFormat(), doubling + "message M40 {}"),
                        parse(new AvroFormat(), "{'type':'fixed','name':'F','size':1000000}"),
                        parse(new JsonFormat(), "{'type':'string','minLength':2000000000}")))
                .allSatisfy(
                        schema -> assertThat(schema.sample(Optional.empty())).isEmpty());
    }
}
