package io.ottla.formats.avro;

import static io.ottla.formats.avro.Avros.field;
import static io.ottla.formats.avro.Avros.json;
import static io.ottla.formats.avro.Avros.parse;
import static io.ottla.formats.avro.Avros.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Written;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain JSON and Avro's own spell bytes and decimals differently. */
class JsonFormsTest {
    private static final String DECIMAL = "{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}";

    private static ParsedSchema schemaWith(String type) throws Exception {
        return parse(record("R", field("a", type.replace("DECIMAL", DECIMAL)), field("b", "['null','int']")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','bytes'] | {'a':{'bytes':'test'}}
            'bytes'          | {'a':'test','b':{'int':1}}
            ['null',DECIMAL] | {'a':{'bytes':'10'}}
            DECIMAL          | {'a':'09'}
            """)
    void aValueWithASignOfAvrosFormAndTwoMeaningsIsRefused(String type, String value) {
        assertThatThrownBy(() -> schemaWith(type).fromJson(json(value)))
                .hasMessageStartingWith("'a")
                .hasMessageContaining("is ambiguous");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO     | ['null','bytes']   | {'bytes':'test'} | 02087465737400 | false
            AVRO     | DECIMAL            | '09'             | 04303900       | false
            PLAIN    | ['null','bytes']   | {'bytes':'test'} | 0206B5EB2D00   | false
            UNSTATED | ['null','bytes']   | 'test'           | 0206B5EB2D00   | false
            UNSTATED | DECIMAL            | '123.45'         | 04303900       | false
            UNSTATED | 'bytes'            | 'test'           | 06B5EB2D00     | true
            UNSTATED | ['string','bytes'] | {'bytes':'test'} | 0206B5EB2D00   | true
            """)
    void theFormDecides(JsonForm form, String type, String value, String hex, boolean isInDoubt) throws Exception {
        Written written = schemaWith(type).write(json("{'a':" + value + "}"), Map.of(), form);

        assertThat(written.bytes()).asHexString().isEqualTo(hex);
        assertThat(written.doubt().isPresent()).isEqualTo(isInDoubt);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO     | 'bytes'          | '€'      | up to U+00FF
            AVRO     | DECIMAL          | '123.45' | at most 6 digits
            AVRO     | ['null','bytes'] | 'test'   | names one of the types
            UNSTATED | 'bytes'          | 'ÿ'      | --json-form avro
            """)
    void aValueOfAnotherFormIsRefused(JsonForm form, String type, String value, String cause) {
        assertThatThrownBy(() -> schemaWith(type).write(json("{'a':" + value + "}"), Map.of(), form))
                .hasMessageContaining(cause);
    }
}
