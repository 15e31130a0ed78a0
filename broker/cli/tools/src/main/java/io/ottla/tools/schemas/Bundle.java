package io.ottla.tools.schemas;

import io.ottla.registry.format.Format;
import io.ottla.registry.format.Limits;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.tools.command.FailedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects a file and the files that it imports, directly or through others. */
final class Bundle {
    /** @param imports the subject for each name that the file needs. One that is no member has to be in the registry */
    record Member(SchemaFile file, String type, SubjectName subject, Map<String, SubjectName> imports) {}

    private final ImportSearch search;
    private final String type;
    private final Map<SubjectName, SchemaFile> files = new HashMap<>();
    private final List<SchemaFile> chain = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    private Bundle(ImportSearch search, String type) {
        this.search = search;
        this.type = type;
    }

    /** Returns each file after those that it imports. All get subjects in the context of {@code subject}. */
    static List<Member> of(SchemaFile root, SubjectName subject, Format format, List<Path> importPath) {
        Bundle bundle = new Bundle(new ImportSearch(format, root, importPath), format.type());
        bundle.add(root, subject);
        return bundle.members;
    }

    private void add(SchemaFile file, SubjectName subject) {
        if (chain.stream().anyMatch(importer -> importer.place().equals(file.place()))) {
            throw new FailedException(chain.getLast().path() + ": its import of " + file.path()
                    + " closes a circle, which a registry cannot hold; put these types into one file");
        }
        SchemaFile known = files.putIfAbsent(subject, file);
        if (known != null) {
            if (!known.text().equals(file.text())) {
                throw new FailedException(known.path() + " and " + file.path() + " would both have the subject '"
                        + subject + "'; rename one");
            }
            return;
        }
        if (files.size() > 1 + Limits.IMPORTS_MAX) {
            throw new FailedException(
                    chain.getFirst().path() + ": it imports more than " + Limits.IMPORTS_MAX + " files");
        }
        chain.add(file);
        Map<String, SubjectName> imports = new LinkedHashMap<>();
        for (String name : file.outline().needed()) {
            Optional<ImportSearch.Found> found = search.find(name, file);
            SubjectName target = new SubjectName(
                    subject.context(), found.map(ImportSearch.Found::subject).orElse(name));
            found.ifPresent(imported -> add(imported.file(), target));
            // Avro's readers refuse a type that is defined twice, so one reference stands for all types of a file.
            imports.put(type.equals(Schema.AVRO) ? target.name() : name, target);
        }
        chain.removeLast();
        members.add(new Member(file, type, subject, imports));
    }
}
