package io.ottla.broker.console.schema;

import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.registry.image.Catalog;
import io.ottla.registry.image.Reference;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.image.VersionKey;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Renders the answers about subjects. Each list is cut off, and has its full number beside it. */
public record SubjectPages(SchemaSight sight) {
    private static final int LIMIT = 100;
    private static final int LIMIT_MAX = 1_000;
    private static final int LINKS_MAX = 20;

    /** The subjects by name. The parameter {@code deleted} adds those with only soft-deleted versions. */
    public JsonObject subjects(Query query) throws Refusal {
        Registry registry = sight.schemas().known();
        String find = query.text("find").toLowerCase(Locale.ROOT);
        boolean showsDeleted = query.flag("deleted");
        List<SubjectName> found = registry.catalog().subjects().entrySet().stream()
                .filter(subject -> showsDeleted || subject.getValue().latest().isPresent())
                .map(Map.Entry::getKey)
                .filter(name -> name.toString().toLowerCase(Locale.ROOT).contains(find) && sight.sees(name))
                .toList();
        int limit = Math.min(found.size(), query.number("limit", LIMIT, LIMIT_MAX));
        return new JsonObject()
                .put("found", found.size())
                .put("subjects", found.subList(0, limit), name -> summary(name, registry));
    }

    /** A subject with its newest versions. */
    public JsonObject subject(String text, Query query) throws Refusal {
        SubjectName name = SubjectName.parse(text);
        Registry registry = registryWith(name, catalog -> !catalog.subject(name).isEmpty(), "subject '" + name + "'");
        Subject subject = registry.catalog().subject(name);
        List<Version> shown = subject.newestFirst()
                .limit(query.number("limit", LIMIT, LIMIT_MAX))
                .toList();
        return summary(name, registry).put("versions", shown, SubjectPages::versionOf);
    }

    /** The version that the parameter {@code version} names, with its text and references. */
    public JsonObject schema(String text, Query query) throws Refusal {
        if (query.number("version").isEmpty()) {
            throw Refusal.wrong("the parameter version is missing");
        }
        VersionKey key = new VersionKey(SubjectName.parse(text), query.number("version", 0, Integer.MAX_VALUE));
        Catalog catalog = registryWith(key.subject(), all -> all.version(key).isPresent(), key.toString())
                .catalog();
        Version version = catalog.version(key).orElseThrow();
        Schema schema = version.schema();
        List<Version> referrers = catalog.referringTo(key)
                .filter(other -> sight.sees(other.subject()))
                .toList();
        return versionOf(version)
                .put("text", schema.text())
                .put(
                        "metadata",
                        schema.contract().metadata().map(CompactJson::of).orElse(null))
                .put("ruleSet", schema.contract().ruleSet().map(CompactJson::of).orElse(null))
                .put("references", schema.references(), reference -> targetOf(reference, version.context()))
                .put("referrerCount", referrers.size())
                .put("referrers", referrers.subList(0, Math.min(LINKS_MAX, referrers.size())), SubjectPages::placeOf);
    }

    /** The live subjects of a topic's keys and values, in all contexts. */
    public List<String> ofTopic(String topic) {
        Catalog catalog = sight.schemas().known().catalog();
        return catalog.contexts().stream()
                .flatMap(context -> Stream.of(true, false)
                        .map(isKey -> new SubjectName(
                                context, SubjectName.ofTopic(topic, isKey).name())))
                .filter(name -> catalog.subject(name).latest().isPresent() && sight.sees(name))
                .limit(LINKS_MAX)
                .map(SubjectName::toString)
                .toList();
    }

    /** Returns an image that has what is wanted. The right is checked first, so that a refusal tells nothing. */
    private Registry registryWith(SubjectName name, Predicate<Catalog> hasIt, String wanted) throws Refusal {
        sight.require(name);
        Registry registry = sight.schemas().known();
        if (!hasIt.test(registry.catalog())) {
            registry = sight.latest()
                    .orElseThrow(() -> Refusal.unavailable("the registry's topic cannot be read at the moment"));
        }
        if (!hasIt.test(registry.catalog())) {
            throw Refusal.notFound("there is no " + wanted);
        }
        return registry;
    }

    private static JsonObject summary(SubjectName name, Registry registry) {
        Subject subject = registry.catalog().subject(name);
        Version newest =
                subject.latest().or(() -> subject.newestFirst().findFirst()).orElseThrow();
        return new JsonObject()
                .put("name", name.toString())
                .put("topic", name.topic().equals(name.name()) ? null : name.topic())
                .put("type", newest.schema().type())
                .put("latest", newest.number())
                .put("deleted", newest.isDeleted())
                .put("versionCount", subject.byNumber().size())
                .put(
                        "deletedCount",
                        subject.oldestFirst().filter(Version::isDeleted).count())
                .put("referenceCount", newest.schema().references().size())
                .put("level", registry.configFor(name).level().name())
                .put("mode", registry.modeFor(name).name());
    }

    static JsonObject placeOf(Version version) {
        return new JsonObject()
                .put("subject", version.subject().toString())
                .put("version", version.number())
                .put("id", version.id());
    }

    private static JsonObject versionOf(Version version) {
        return new JsonObject()
                .put("version", version.number())
                .put("id", version.id())
                .put("guid", version.guid().toString())
                .put("type", version.schema().type())
                .put("deleted", version.isDeleted());
    }

    private static JsonObject targetOf(Reference reference, String context) {
        return new JsonObject()
                .put("name", reference.name())
                .put("subject", reference.target(context).subject().toString())
                .put("version", reference.version());
    }
}
