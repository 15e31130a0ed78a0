package io.ottla.wire.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.api.PrivateTags.CarriedBy;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.junit.jupiter.api.Test;

/** Tests that no struct has two meanings for one tag. */
class PrivateTagsTest {

    private record Use(String name, int tag, Class<?> struct) {}

    @Test
    void privateFieldsOfOneStructHaveDifferentTags() throws ReflectiveOperationException {
        assertThat(uses())
                .map(use -> use.tag() + " in " + use.struct().getName())
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Test
    void noVersionOfKafkasStructHasThePrivateTag() throws ReflectiveOperationException {
        List<MessagePair> pairs = MessagePair.all();
        for (Use use : uses()) {
            assertThat(taggedFieldsInKafka(use.struct(), pairs))
                    .as("Kafka's tagged fields for %s, in each version that can have some", use)
                    .isNotEmpty()
                    .noneMatch(version -> version.fields().containsKey(use.tag()));
        }
    }

    private static List<Use> uses() throws IllegalAccessException {
        List<Use> uses = new ArrayList<>();
        for (Field field : PrivateTags.class.getFields()) {
            CarriedBy carriers = field.getAnnotation(CarriedBy.class);
            assertThat(carriers)
                    .as("the structs that carry %s", field.getName())
                    .isNotNull();
            for (Class<?> struct : carriers.value()) {
                uses.add(new Use(field.getName(), field.getInt(null), struct));
            }
        }
        return uses;
    }

    private static List<TaggedFields> taggedFieldsInKafka(Class<?> struct, List<MessagePair> pairs)
            throws ReflectiveOperationException {
        Class<?> message = pairs.stream()
                .filter(pair -> pair.ours() == struct.getNestHost())
                .findAny()
                .orElseThrow()
                .theirs();
        Class<?> theirs =
                struct.isMemberClass() ? Class.forName(message.getName() + "$" + struct.getSimpleName()) : message;
        return Stream.of((Schema[]) theirs.getField("SCHEMAS").get(null))
                .filter(Objects::nonNull)
                .flatMap(version -> Stream.of(version.fields()))
                .map(field -> field.def.type)
                .filter(TaggedFields.class::isInstance)
                .map(TaggedFields.class::cast)
                .toList();
    }
}
