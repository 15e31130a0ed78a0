package io.ottla.formats.protobuf.link;

import com.google.protobuf.DescriptorProtos.FeatureSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.model.Syntax;
import io.ottla.formats.protobuf.syntax.Draft;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Refuses names that clash in a scope, in JSON or in generated code. The runtimes of some languages cannot load such a file. */
// The option for legacy conflicts is deprecated, but files still have it.
@SuppressWarnings("deprecation")
final class NameRules {
    private final Draft draft;
    private final FileDescriptor file;

    NameRules(Draft draft, FileDescriptor file) {
        this.draft = draft;
        this.file = file;
    }

    void checkScopes() throws InvalidSchemaException {
        Map<String, GenericDescriptor> imported = new HashMap<>();
        for (FileDescriptor other : Symbols.withImports(file)) {
            if (other != file && other.getPackage().equals(file.getPackage())) {
                declaredIn(other).forEach(one -> imported.put(one.getName(), one));
            }
        }
        checkScope(declaredIn(file), imported);
    }

    private void checkScope(List<GenericDescriptor> declared, Map<String, GenericDescriptor> byName)
            throws InvalidSchemaException {
        for (GenericDescriptor one : declared) {
            GenericDescriptor other = byName.putIfAbsent(one.getName(), one);
            if (other != null) {
                throw draft.fault(one.getFullName(), clash(one, other));
            }
            if (one instanceof Descriptor message) {
                checkScope(declaredIn(message), new HashMap<>());
            }
        }
    }

    private String clash(GenericDescriptor one, GenericDescriptor other) {
        if (other.getFile() != file) {
            return " has a name that the import "
                    + Literals.quoted(other.getFile().getName()) + " defines too";
        }
        return one instanceof EnumValueDescriptor
                ? " has the name of " + Names.within(file.getPackage(), other.getFullName())
                        + ". A value shares the scope of its enum, so give it a prefix"
                : " is defined twice";
    }

    private static List<GenericDescriptor> declaredIn(FileDescriptor any) {
        return withValues(any.getEnumTypes(), List.of(any.getMessageTypes(), any.getExtensions(), any.getServices()));
    }

    private static List<GenericDescriptor> declaredIn(Descriptor message) {
        return withValues(
                message.getEnumTypes(),
                List.of(
                        message.getFields(),
                        message.getNestedTypes(),
                        message.getExtensions(),
                        message.getRealOneofs()));
    }

    private static List<GenericDescriptor> withValues(
            List<EnumDescriptor> enums, List<List<? extends GenericDescriptor>> others) {
        List<GenericDescriptor> all = new ArrayList<>(enums);
        others.forEach(all::addAll);
        enums.forEach(type -> all.addAll(type.getValues()));
        return all;
    }

    /** Where JSON is only a best effort, as in proto2, only two names that the author has chosen clash. */
    void checkJsonNames(Descriptor message) throws InvalidSchemaException {
        if (message.toProto().getOptions().getDeprecatedLegacyJsonFieldConflicts()) {
            return;
        }
        boolean isExact = hasExactJson(message);
        Map<String, FieldDescriptor> byDefaultName = new HashMap<>();
        Map<String, FieldDescriptor> byName = new HashMap<>();
        for (FieldDescriptor field : message.getFields()) {
            String name = field.getJsonName();
            String defaultName = Names.inJson(field.getName());
            if (name.startsWith("[") && name.endsWith("]")) {
                throw draft.fault(field.getFullName(), " has a json_name in brackets, which JSON keeps for extensions");
            }
            if (isExact) {
                takeJsonName(byDefaultName, defaultName, field);
            }
            if (isExact || !name.equals(defaultName)) {
                takeJsonName(byName, name, field);
            }
        }
    }

    private void takeJsonName(Map<String, FieldDescriptor> taken, String name, FieldDescriptor field)
            throws InvalidSchemaException {
        FieldDescriptor other = taken.putIfAbsent(name, field);
        if (other != null) {
            throw draft.fault(
                    field.getFullName(),
                    " has the name " + Literals.quoted(name) + " in JSON, as " + other.getName()
                            + " has. Rename one of them");
        }
    }

    private boolean hasExactJson(Descriptor message) {
        FeatureSet features = (message == null
                ? file.toProto().getOptions().getFeatures()
                : message.toProto().getOptions().getFeatures());
        if (features.hasJsonFormat()) {
            return features.getJsonFormat() == FeatureSet.JsonFormat.ALLOW;
        }
        return message == null ? Syntax.of(file) != Syntax.PROTO2 : hasExactJson(message.getContainingType());
    }

    /** Some languages drop the enum's name from the start of a value, and change the case of the rest. */
    void checkShortNames(EnumDescriptor type) throws InvalidSchemaException {
        if (Syntax.of(file) == Syntax.PROTO2 && type.toProto().getOptions().getDeprecatedLegacyJsonFieldConflicts()) {
            return;
        }
        String prefix = type.getName().replace("_", "").toLowerCase(Locale.ROOT);
        Map<String, EnumValueDescriptor> byShortName = new HashMap<>();
        for (EnumValueDescriptor value : type.getValues()) {
            String shortName =
                    Names.inJson("_" + withoutPrefix(prefix, value.getName().toLowerCase(Locale.ROOT)));
            EnumValueDescriptor other = byShortName.putIfAbsent(shortName, value);
            if (other != null && other.getNumber() != value.getNumber()) {
                throw draft.fault(
                        value.getFullName(),
                        " has the name of " + other.getName()
                                + ", but for the case and the enum's name at its start. Rename one of them");
            }
        }
    }

    /** Underscores do not count in the prefix. A name that is only the prefix stays. */
    private static String withoutPrefix(String prefix, String name) {
        String letters = name.replace("_", "");
        if (!letters.startsWith(prefix) || letters.length() == prefix.length()) {
            return name;
        }
        int end = 0;
        for (int lettersLeft = prefix.length(); lettersLeft > 0; end++) {
            lettersLeft -= name.charAt(end) == '_' ? 0 : 1;
        }
        return name.substring(end);
    }
}
