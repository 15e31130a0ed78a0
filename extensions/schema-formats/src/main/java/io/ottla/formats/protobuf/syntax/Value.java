package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.ByteString;
import io.ottla.formats.protobuf.model.Literals;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A value as an option or a default writes it. Its {@code toString} reads as the same value. */
public sealed interface Value {

    /** A number or a name, with its sign. */
    record Word(String text) implements Value {
        @Override
        public String toString() {
            return text;
        }
    }

    record Quoted(ByteString bytes) implements Value {
        @Override
        public String toString() {
            return Literals.quotedText(bytes);
        }
    }

    /** The values of a repeated field. */
    record Items(List<Value> values) implements Value {
        @Override
        public String toString() {
            return values.stream().map(Value::toString).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    /** The fields of a message. */
    record Aggregate(List<Option> fields) implements Value {
        @Override
        public String toString() {
            List<String> texts = new ArrayList<>();
            for (Option field : fields) {
                texts.add(field.name() + ": " + field.value());
            }
            return texts.isEmpty() ? "{}" : "{ " + String.join(", ", texts) + " }";
        }
    }
}
