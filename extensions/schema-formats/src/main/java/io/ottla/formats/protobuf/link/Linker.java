package io.ottla.formats.protobuf.link;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.BuiltIns;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Symbols;
import io.ottla.formats.protobuf.syntax.Draft;
import io.ottla.formats.protobuf.syntax.FileParser;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Links the files of one source. An import is a reference of that name, or else a built-in file. */
public final class Linker {
    /** The name that Confluent gives to a schema's own file. */
    private static final String OWN_NAME = "default";

    private static final String NO_REFERENCE =
            " has no reference. Register that file, and add a reference of that name";

    private final Map<String, String> references = new HashMap<>();
    private final Map<String, FileDescriptor> linked = new HashMap<>();

    /** The imports that are being linked. */
    private final Deque<String> chain = new ArrayDeque<>();

    private final Footprint footprint;
    private final Budget budget;
    private final Strictness strictness;

    public Linker(List<Source.Import> imports, Strictness strictness, Footprint footprint) {
        imports.forEach(one -> references.putIfAbsent(one.name(), one.text()));
        this.strictness = strictness;
        this.footprint = footprint;
        budget = new Budget(footprint);
    }

    public FileDescriptor linkText(String text) throws InvalidSchemaException {
        return linkOwn(FileParser.parse(text, budget));
    }

    /** Links the text that was printed from a descriptor. Its lines mean nothing to the user. */
    public FileDescriptor linkPrinted(String text) throws InvalidSchemaException {
        try {
            return linkOwn(Draft.withoutLines(FileParser.parse(text, budget).file()));
        } catch (InvalidSchemaException invalid) {
            throw new InvalidSchemaException(
                    "in its descriptor, " + invalid.getMessage().replaceFirst("^line \\d+: ", ""));
        }
    }

    /** Links a descriptor in Base64, and leaves the rules of the language unchecked. */
    public FileDescriptor linkDescriptor(String base64) throws InvalidSchemaException {
        return findTypes(OWN_NAME, Draft.withoutLines(Serialized.read(base64, budget)));
    }

    private FileDescriptor linkOwn(Draft draft) throws InvalidSchemaException {
        FileDescriptor typed = findTypes(OWN_NAME, draft);
        OptionEncoder options = new OptionEncoder(Symbols.visibleIn(typed), strictness, budget);
        FileDescriptor file = build(Completion.of(typed, options::encode, budget), typed.getDependencies(), draft);
        if (strictness == Strictness.STRICT) {
            new Rules(draft, file).check();
        }
        return file;
    }

    /** The custom options of an import matter to nobody, so they stay as they are written. */
    private FileDescriptor linkReference(String path, String text) throws InvalidSchemaException {
        if (Serialized.matches(text)) {
            return findTypes(path, Draft.withoutLines(Serialized.read(text, budget)));
        }
        Draft draft = FileParser.parse(text, budget);
        FileDescriptor typed = findTypes(path, draft);
        OptionEncoder options = new OptionEncoder(Symbols.none(), Strictness.LENIENT, budget);
        return build(Completion.of(typed, options::encode, budget), typed.getDependencies(), draft);
    }

    private FileDescriptor findTypes(String name, Draft draft) throws InvalidSchemaException {
        if (draft.file().getDependencyCount() > 2 * Limits.IMPORTS_MAX) {
            throw new TooLargeException("The schema has more than " + 2 * Limits.IMPORTS_MAX + " imports.");
        }
        List<FileDescriptor> imports = new ArrayList<>();
        for (String path : draft.file().getDependencyList()) {
            Budget.checkLength(path.length());
            if (!linked.containsKey(path)) {
                budget.countImport();
                linked.put(path, linkImport(path, draft));
            }
            imports.add(linked.get(path));
        }
        new NameCheck(budget).check(draft.file());
        return build(draft.file().toBuilder().setName(name).build(), imports, draft);
    }

    private FileDescriptor linkImport(String path, Draft importer) throws InvalidSchemaException {
        if (!references.containsKey(path)) {
            Optional<FileDescriptor> builtIn = BuiltIns.find(path);
            if (builtIn.isEmpty() && strictness == Strictness.STRICT && chain.isEmpty()) {
                throw importer.importFault(path, NO_REFERENCE);
            }
            return builtIn.isPresent()
                    ? builtIn.get()
                    : build(FileDescriptorProto.newBuilder().setName(path).build(), List.of(), importer);
        }
        if (chain.contains(path)) {
            throw importer.importFault(path, " closes a circle");
        }
        if (chain.size() >= Limits.NESTING_MAX) {
            throw new TooLargeException("The schema has a chain of more than " + Limits.NESTING_MAX + " imports.");
        }
        chain.push(path);
        long borrowedBytes = footprint.borrowedBytes();
        try {
            return linkReference(path, references.get(path));
        } catch (InvalidSchemaException invalid) {
            throw importer.importFault(path, " is invalid: " + invalid.getMessage());
        } finally {
            chain.pop();
            footprint.giveBackTo(borrowedBytes);
        }
    }

    private FileDescriptor build(FileDescriptorProto file, List<FileDescriptor> imports, Draft draft)
            throws InvalidSchemaException {
        try {
            return FileDescriptor.buildFrom(file, imports.toArray(FileDescriptor[]::new));
        } catch (DescriptorValidationException invalid) {
            String problem = invalid.getDescription().replaceFirst("\\.$", "");
            String cause = problem.endsWith(" is not defined") ? missingImportOf(file) : "";
            throw draft.fault(invalid.getProblemSymbolName(), ": " + problem + cause);
        } catch (RuntimeException invalid) {
            // protobuf-java trusts parts of a descriptor, such as the indexes in it.
            throw new InvalidSchemaException("its descriptor is inconsistent: " + invalid.getMessage());
        }
    }

    /** A lenient parse takes a missing import for an empty file, so it is the likely cause of an unknown type. */
    private String missingImportOf(FileDescriptorProto file) {
        return file.getDependencyList().stream()
                .filter(path ->
                        !references.containsKey(path) && BuiltIns.find(path).isEmpty())
                .findFirst()
                .map(path -> ", and the import " + Literals.quoted(path) + NO_REFERENCE)
                .orElse("");
    }
}
