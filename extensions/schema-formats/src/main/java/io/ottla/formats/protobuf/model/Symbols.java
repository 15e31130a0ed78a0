package io.ottla.formats.protobuf.model;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The packages, types, services and extensions of some files. Of two with the same name or number, the first counts. */
public final class Symbols {
    /** A package has the descriptor of one of its files. */
    private final Map<String, GenericDescriptor> byName = new HashMap<>();

    private final Map<String, SortedMap<Integer, FieldDescriptor>> extensionsByType = new HashMap<>();

    private Symbols(Collection<FileDescriptor> files) {
        for (FileDescriptor file : files) {
            for (String name = file.getPackage(); !name.isEmpty(); name = Names.parent(name)) {
                byName.putIfAbsent(name, file);
            }
            addAll(file.getMessageTypes(), file.getEnumTypes(), file.getExtensions());
            for (ServiceDescriptor service : file.getServices()) {
                add(service);
                service.getMethods().forEach(this::add);
            }
        }
    }

    public static Symbols none() {
        return new Symbols(List.of());
    }

    /** The symbols that a file's text can name. Confluent's options and the features of languages need no import. */
    public static Symbols visibleIn(FileDescriptor file) {
        Set<FileDescriptor> files = new LinkedHashSet<>(List.of(file));
        file.getDependencies().forEach(one -> collect(one, FileDescriptor::getPublicDependencies, files));
        files.add(BuiltIns.confluentMeta());
        if (Syntax.of(file).isEdition()) {
            files.addAll(LanguageFeatures.all());
        }
        return new Symbols(files);
    }

    /** The symbols that a record can use. */
    public static Symbols reachableFrom(FileDescriptor file) {
        return new Symbols(withImports(file));
    }

    /** The file, and then all that it imports, directly or through others. */
    public static Set<FileDescriptor> withImports(FileDescriptor file) {
        Set<FileDescriptor> files = new LinkedHashSet<>();
        collect(file, FileDescriptor::getDependencies, files);
        return files;
    }

    private static void collect(
            FileDescriptor file, Function<FileDescriptor, List<FileDescriptor>> imports, Set<FileDescriptor> files) {
        if (files.add(file)) {
            imports.apply(file).forEach(one -> collect(one, imports, files));
        }
    }

    private void addAll(List<Descriptor> messages, List<EnumDescriptor> enums, List<FieldDescriptor> extensions) {
        for (Descriptor message : messages) {
            add(message);
            addAll(message.getNestedTypes(), message.getEnumTypes(), message.getExtensions());
        }
        enums.forEach(this::add);
        for (FieldDescriptor extension : extensions) {
            if (add(extension)) {
                extensionsByType
                        .computeIfAbsent(extension.getContainingType().getFullName(), type -> new TreeMap<>())
                        .putIfAbsent(extension.getNumber(), extension);
            }
        }
    }

    private boolean add(GenericDescriptor symbol) {
        return byName.putIfAbsent(symbol.getFullName(), symbol) == null;
    }

    public Optional<Descriptor> message(String fullName) {
        return byName.get(fullName) instanceof Descriptor message ? Optional.of(message) : Optional.empty();
    }

    /** The extensions of a type, by number. Types go by name, since a reference may bring its own descriptor.proto. */
    public Map<Integer, FieldDescriptor> extensionsOf(Descriptor type) {
        return extensionsByType.getOrDefault(type.getFullName(), Collections.emptySortedMap());
    }

    /** Returns the full name that a name has in a scope. The innermost scope that knows its first part decides. */
    public String resolve(String name, String scope) {
        if (name.startsWith(".")) {
            return name.substring(1);
        }
        String firstPart = Names.firstPart(name);
        String outer = scope;
        while (!outer.isEmpty() && !byName.containsKey(Names.join(outer, firstPart))) {
            outer = Names.parent(outer);
        }
        return Names.join(outer, name);
    }

    /** Finds an extension. Its full name counts even where a scope hides it, since Java's serializer writes that. */
    public Optional<FieldDescriptor> extension(String name, String scope) {
        return Stream.of(resolve(name, scope), name)
                .map(byName::get)
                .filter(FieldDescriptor.class::isInstance)
                .map(FieldDescriptor.class::cast)
                .findFirst();
    }
}
