package io.ottla.registry.topic;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Change;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Digests;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Turns the values of records into changes, and back. */
final class Values {
    private static final String HIGHEST_IDS = "highestIds";
    private static final Set<String> FIELDS_OF_VERSION = Set.of(
            "subject", "version", "id", "guid", "schemaType", "references", "metadata", "ruleSet", "schema", "deleted");

    private Values() {}

    static Key keyOf(Change change) {
        return switch (change) {
            case Change.PutVersion put -> Key.of(put.version().key());
            case Change.RemoveVersion remove -> Key.of(remove.key());
            case Change.DeleteSubject delete -> new Key(Key.Type.DELETE_SUBJECT, delete.subject(), 0);
            case Change.SetConfig set -> new Key(Key.Type.CONFIG, set.subject(), 0);
            case Change.SetMode set -> new Key(Key.Type.MODE, set.subject(), 0);
            case Change.ReserveIds reserve -> Key.NOOP;
        };
    }

    /** Empty for a tombstone. */
    static Optional<String> write(Change change) {
        Optional<? extends Map<String, ?>> fields = switch (change) {
            case Change.PutVersion put -> Optional.of(fieldsOf(put.version()));
            case Change.RemoveVersion remove -> Optional.empty();
            case Change.DeleteSubject delete -> Optional.of(Map.of("version", delete.highestNumber()));
            case Change.SetConfig set -> set.config().map(Config::fields);
            case Change.SetMode set -> set.mode().map(mode -> Map.of("mode", mode));
            case Change.ReserveIds reserve -> Optional.of(Map.of(HIGHEST_IDS, new TreeMap<>(reserve.highestIds())));
        };
        return fields.map(own -> {
            Map<String, Object> json = new LinkedHashMap<>();
            Optional.ofNullable(keyOf(change).subjectField()).ifPresent(subject -> json.put("subject", subject));
            json.putAll(own);
            return CompactJson.of(json);
        });
    }

    private static Map<String, Object> fieldsOf(Version version) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", version.number());
        json.put("id", version.id());
        json.put("guid", version.guid());
        version.schema().putInto(json);
        json.put("deleted", version.isDeleted());
        json.putAll(version.otherFields());
        return json;
    }

    /** @throws IllegalArgumentException if the value lacks a field that its type needs */
    static List<Change> read(Key key, Map<String, Object> value, Catalog before) {
        JsonFields json = new JsonFields(value);
        return switch (key.type()) {
            case SCHEMA -> List.of(new Change.PutVersion(versionIn(key.versionKey(), value)));
            case DELETE_SUBJECT -> List.of(new Change.DeleteSubject(key.subject(), json.integer("version")));
            case CLEAR_SUBJECT -> clear(key.subject(), before);
            case CONFIG ->
                List.of(new Change.SetConfig(
                        key.subject(), Optional.of(new Config(without(value, Set.of("subject"))))));
            // A mode that only another registry knows may well forbid writes.
            case MODE ->
                List.of(new Change.SetMode(
                        key.subject(), Optional.of(Mode.named(json.text("mode")).orElse(Mode.READONLY))));
            case NOOP -> json.has(HIGHEST_IDS) ? List.of(reservedIn(json.object(HIGHEST_IDS))) : List.of();
        };
    }

    static List<Change> readTombstone(Key key) {
        return switch (key.type()) {
            case SCHEMA -> List.of(new Change.RemoveVersion(key.versionKey()));
            case CONFIG -> List.of(new Change.SetConfig(key.subject(), Optional.empty()));
            case MODE -> List.of(new Change.SetMode(key.subject(), Optional.empty()));
            case DELETE_SUBJECT, CLEAR_SUBJECT, NOOP -> List.of();
        };
    }

    private static Version versionIn(VersionKey key, Map<String, Object> value) {
        JsonFields json = new JsonFields(value);
        Schema schema = Schema.in(json);
        UUID guid = json.has("guid")
                ? UUID.fromString(json.text("guid"))
                : Digests.storedIn(value).orElseGet(schema::digest);
        boolean isDeleted = json.has("deleted") && json.get("deleted", Boolean.class);
        return new Version(key, json.integer("id"), guid, schema, isDeleted, without(value, FIELDS_OF_VERSION));
    }

    private static Map<String, Object> without(Map<String, Object> value, Set<String> names) {
        Map<String, Object> rest = new LinkedHashMap<>(value);
        rest.keySet().removeAll(names);
        return rest.isEmpty() ? Map.of() : rest;
    }

    private static List<Change> clear(SubjectName scope, Catalog before) {
        Stream<Subject> subjects = scope.isContext()
                ? before.subjects().entrySet().stream()
                        .filter(one -> one.getKey().context().equals(scope.context()))
                        .map(Map.Entry::getValue)
                : Stream.of(before.subject(scope));
        return subjects.flatMap(Subject::oldestFirst)
                .filter(Version::isDeleted)
                .<Change>map(version -> new Change.RemoveVersion(version.key()))
                .toList();
    }

    private static Change reservedIn(JsonFields ids) {
        Map<String, Integer> highest = new TreeMap<>();
        ids.values().keySet().forEach(context -> highest.put(context.toString(), ids.integer(context.toString())));
        return new Change.ReserveIds(highest);
    }
}
