package io.ottla.formats.protobuf.link;

import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.DescriptorProtos.FieldOptions;
import com.google.protobuf.DescriptorProtos.FieldOptions.OptionTargetType;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.formats.protobuf.syntax.Draft;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.Map;

/** Refuses the features of an edition where they have no meaning. The style of names and the visibility of types are not enforced. */
final class FeatureRules {
    private final Draft draft;
    private final Syntax syntax;

    FeatureRules(Draft draft, Syntax syntax) {
        this.draft = draft;
        this.syntax = syntax;
    }

    void check(FileDescriptor file) throws InvalidSchemaException {
        FeatureSet features = file.toProto().getOptions().getFeatures();
        check(file, features, OptionTargetType.TARGET_TYPE_FILE);
        forbid(
                features.getFieldPresence() == FeatureSet.FieldPresence.LEGACY_REQUIRED,
                file,
                "cannot make all its fields required");
    }

    /** Checks the features that a declaration sets itself, against their definitions. */
    void check(GenericDescriptor owner, FeatureSet features, OptionTargetType target) throws InvalidSchemaException {
        for (Map.Entry<FieldDescriptor, Object> feature :
                features.getAllFields().entrySet()) {
            FieldOptions definition = feature.getKey().getOptions();
            String sets = "sets the feature " + feature.getKey().getName();
            forbid(
                    !syntax.has(definition.getFeatureSupport().getEditionIntroduced()),
                    owner,
                    sets + ", which needs a later edition");
            forbid(!definition.getTargetsList().contains(target), owner, sets + ", which has no meaning there");
            forbid(
                    feature.getValue() instanceof EnumValueDescriptor value && value.getNumber() == 0,
                    owner,
                    sets + " to no known value");
        }
    }

    void check(FieldDescriptor field) throws InvalidSchemaException {
        // A key and a value have copies of their map's features.
        if (Maps.isEntry(field.getContainingType())) {
            return;
        }
        FieldOptions options = field.toProto().getOptions();
        FeatureSet features = options.getFeatures();
        check(field, features, OptionTargetType.TARGET_TYPE_FIELD);
        if (syntax.isEdition()) {
            forbid(
                    options.hasPacked(),
                    field,
                    "has the option packed. An edition has features.repeated_field_encoding");
            forbid(
                    field.hasDefaultValue() && !field.hasPresence(),
                    field,
                    "has a default, so it needs explicit presence");
            forbid(
                    features.hasFieldPresence() && !allows(field, features.getFieldPresence()),
                    field,
                    "cannot have this field_presence");
            forbid(
                    features.hasRepeatedFieldEncoding() && !allows(field, features.getRepeatedFieldEncoding()),
                    field,
                    "cannot have this repeated_field_encoding");
            forbid(
                    features.hasUtf8Validation() && !hasString(field),
                    field,
                    "has no string, so it cannot have utf8_validation");
            forbid(
                    features.hasMessageEncoding() && (!Fields.isMessage(field) || Maps.isMap(field)),
                    field,
                    "is no message, so it cannot have message_encoding");
        }
    }

    private static boolean allows(FieldDescriptor field, FeatureSet.FieldPresence presence) {
        boolean isPlain = !field.isRepeated() && !field.isExtension() && field.getRealContainingOneof() == null;
        return isPlain && !(Fields.isMessage(field) && presence == FeatureSet.FieldPresence.IMPLICIT);
    }

    private static boolean allows(FieldDescriptor field, FeatureSet.RepeatedFieldEncoding encoding) {
        return encoding == FeatureSet.RepeatedFieldEncoding.PACKED ? field.isPackable() : field.isRepeated();
    }

    private static boolean hasString(FieldDescriptor field) {
        return Maps.isMap(field)
                ? field.getMessageType().getFields().stream()
                        .anyMatch(part -> part.getType() == FieldDescriptor.Type.STRING)
                : field.getType() == FieldDescriptor.Type.STRING;
    }

    private void forbid(boolean isBroken, GenericDescriptor owner, String problem) throws InvalidSchemaException {
        if (isBroken) {
            throw owner instanceof FileDescriptor
                    ? new InvalidSchemaException("the file " + problem)
                    : draft.fault(owner.getFullName(), " " + problem);
        }
    }
}
