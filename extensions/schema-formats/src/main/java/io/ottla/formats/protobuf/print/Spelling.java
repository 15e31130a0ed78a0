package io.ottla.formats.protobuf.print;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.model.Syntax;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the names by which a text refers to types and extensions. */
final class Spelling {
    /** The words that mean something else where a type may begin. */
    private static final Set<String> KEYWORDS = Stream.concat(
                    Stream.of(FieldDescriptor.Type.values()).map(Names::keyword),
                    Stream.of(
                            "optional required repeated map oneof option reserved extend extensions stream".split(" ")))
            .collect(Collectors.toSet());

    private final Symbols symbols;
    private final String packageName;
    private final boolean hasVisibility;
    private final Style style;

    Spelling(Symbols symbols, FileDescriptor file, Style style) {
        this.symbols = symbols;
        packageName = file.getPackage();
        hasVisibility = Syntax.of(file).has(Edition.EDITION_2024);
        this.style = style;
    }

    String ofType(FieldDescriptor field, String scope) {
        boolean isNamed = Fields.isMessage(field) || field.getType() == FieldDescriptor.Type.ENUM;
        return isNamed
                ? of(Fields.isMessage(field) ? field.getMessageType() : field.getEnumType(), scope)
                : Names.ofType(field);
    }

    /** Within its package, a type loses the scopes that it shares with its user. */
    String of(GenericDescriptor type, String scope) {
        String fullName = type.getFullName();
        if (style != Style.NORMALIZED) {
            String shared = type.getFile().getPackage().equals(packageName) ? scope : "";
            while (!shared.isEmpty() && !fullName.startsWith(shared + ".")) {
                shared = Names.parent(shared);
            }
            for (String name : List.of(Names.within(shared, fullName), fullName)) {
                if (!isKeyword(Names.firstPart(name))
                        && symbols.resolve(name, scope).equals(fullName)) {
                    return name;
                }
            }
        }
        return "." + fullName;
    }

    private boolean isKeyword(String word) {
        return KEYWORDS.contains(word) || (hasVisibility && (word.equals("export") || word.equals("local")));
    }

    /** Confluent's clients know their options by the full name, so it has a dot in front only where it must. */
    String ofExtension(FieldDescriptor extension, String scope) {
        String fullName = extension.getFullName();
        return symbols.extension(fullName, scope).equals(Optional.of(extension)) ? fullName : "." + fullName;
    }
}
