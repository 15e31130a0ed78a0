package io.ottla.formats.protobuf;

import static io.ottla.formats.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.testkit.Seeded;
import io.ottla.testkit.Seeds;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Printing keeps the meaning of random files, and has one result. */
class RoundTripTest {

    @Test
    @Seeded(2_000)
    void eachFormOfAFileHasItsMessagesInTheirOrderAndTheSameText(Seeds seeds) {
        seeds.forEach(seed -> {
            ParsedSchema schema = parse(RandomFile.text(Protos.random(seed)));
            ParsedSchema printed = parse(schema.text());
            ParsedSchema normalized = parse(schema.normalizedText());

            assertThat(printed.text()).isEqualTo(schema.text());
            assertThat(parse(Protos.serialized(schema)).text()).isEqualTo(schema.text());
            assertThat(printed.normalizedText()).isEqualTo(schema.normalizedText());
            assertThat(normalized.normalizedText()).isEqualTo(schema.normalizedText());
            assertThat(meaning(printed)).isEqualTo(meaning(schema));
            assertThat(meaning(normalized)).isEqualTo(meaning(schema));
            assertThat(normalized.compareWith(schema, Direction.BACKWARD, Effort.ofRequest()))
                    .isEmpty();
        });
    }

    /** The indexes of each message that a record can name, and the facts of each field. */
    private static Set<String> meaning(ParsedSchema schema) throws Exception {
        Set<String> facts = new TreeSet<>();
        FileDescriptor file = FileDescriptor.buildFrom(Protos.descriptor(schema), new FileDescriptor[0]);
        file.getMessageTypes().forEach(message -> collect(message, facts));
        return facts;
    }

    private static void collect(Descriptor message, Set<String> facts) {
        facts.add(message.getFullName() + (message.getOptions().getMapEntry() ? "" : " at " + message.getIndex()));
        Stream.concat(message.getFields().stream(), message.getExtensions().stream())
                .forEach(field -> facts.add(field.getFullName()
                        + field.toProto().toBuilder().clearOneofIndex().build()
                        + Optional.ofNullable(field.getContainingOneof()).map(OneofDescriptor::getName)));
        message.getNestedTypes().forEach(nested -> collect(nested, facts));
    }
}
