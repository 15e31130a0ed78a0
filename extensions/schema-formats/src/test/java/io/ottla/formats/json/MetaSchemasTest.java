package io.ottla.formats.json;

import static io.ottla.formats.json.Schemas.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A schema may refer to the schema of a draft, for a value that is itself a schema. */
class MetaSchemasTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://json-schema.org/draft-04/schema#",
                "http://json-schema.org/draft-06/schema#",
                "http://json-schema.org/draft-07/schema",
                "https://json-schema.org/draft-07/schema#",
                "https://json-schema.org/draft/2019-09/schema",
                "https://json-schema.org/draft/2020-12/schema"
            })
    void aValueIsCheckedAsASchemaOfThatDraft(String address) throws Exception {
        ParsedSchema schema = parse("{'properties':{'form':{'$ref':'" + address + "'}}}");

        schema.check(value("{'form':{'properties':{'a':{'type':'string'}}}}"));
        assertThatThrownBy(() -> schema.check(value("{'form':{'properties':{'a':{'type':'text'}}}}")))
                .isInstanceOf(UndecodableException.class);
        ParsedSchema next = parse("{'title':'next','properties':{'form':{'$ref':'" + address + "'}}}");
        assertThat(next.compareWith(schema, Direction.BACKWARD, Effort.ofRequest()))
                .isEmpty();
    }

    @Test
    void aPointerLeadsIntoIt() throws Exception {
        ParsedSchema schema =
                parse("{'$ref':'http://json-schema.org/draft-07/schema#/definitions/nonNegativeInteger'}");

        schema.check(value("0"));
        assertThatThrownBy(() -> schema.check(value("-1"))).isInstanceOf(UndecodableException.class);
    }

    @Test
    void aReferenceOfThatNameCountsFirst() throws Exception {
        String address = "http://json-schema.org/draft-07/schema";
        Source source =
                new Source(Schemas.json("{'$ref':'" + address + "'}"), List.of(new Source.Import(address, "true")));

        new JsonFormat()
                .parse(source, Format.Strictness.STRICT, Footprint.unlimited())
                .check(value("5"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"draft-03/schema", "draft/2020-12/meta/none", "draft-07/schema/more", "Linker.class"})
    void anyOtherAddressThereIsUnknown(String path) {
        assertThatThrownBy(() -> parse("{'$ref':'https://json-schema.org/" + path + "'}"))
                .hasMessageContaining("names no part");
    }

    private static ByteBuffer value(String text) {
        return StandardCharsets.UTF_8.encode(Schemas.json(text));
    }
}
