package io.ottla.wire.codegen.spec;

import java.util.List;

/**
 * The fields at the top level of a message, or those of a struct within the message. Immutable.
 *
 * @param versions the message versions that have the struct
 */
public record StructSpec(String name, Versions versions, List<FieldSpec> fields) {
    public StructSpec {
        fields = List.copyOf(fields);
        long tags = fields.stream().filter(field -> field.tag() >= 0).count();
        long distinct = fields.stream()
                .mapToInt(FieldSpec::tag)
                .filter(tag -> tag >= 0)
                .distinct()
                .count();
        if (tags != distinct) {
            throw new SpecException(name + ": two fields have the same tag");
        }
        if (fields.stream().map(FieldSpec::name).distinct().count() != fields.size()) {
            throw new SpecException(name + ": two fields have the same name");
        }
    }
}
