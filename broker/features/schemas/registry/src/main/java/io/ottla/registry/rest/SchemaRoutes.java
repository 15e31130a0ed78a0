package io.ottla.registry.rest;

import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.format.Limits;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import io.ottla.registry.parse.Imports;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes below {@code /schemas}. A user may read a schema if one of its subjects allows it. */
final class SchemaRoutes {
    private SchemaRoutes() {}

    static List<Route> all() {
        return List.of(
                Route.reading("GET /schemas", SchemaRoutes::schemas),
                Route.reading("GET /schemas/types", call -> call.parser().types())
                        .lasting(),
                Route.reading("GET /schemas/ids/{id}", SchemaRoutes::schemaWithId)
                        .lastingIf((call, reach) -> !call.address().flag("fetchMaxId")),
                Route.reading("GET /schemas/ids/{id}/schema", call -> Response.ofText(call.textOf(withId(call))))
                        .lasting(),
                Route.reading(
                        "GET /schemas/ids/{id}/subjects",
                        call -> call.address()
                                .page(holders(call).map(Version::subject).distinct())),
                Route.reading(
                        "GET /schemas/ids/{id}/versions",
                        call -> call.address().page(holders(call).map(SchemaRoutes::placeOf))),
                Route.reading("GET /schemas/guids/{guid}", call -> schemaOf(call, withGuid(call)))
                        .lasting(),
                Route.reading("GET /schemas/guids/{guid}/ids", SchemaRoutes::idsWithGuid));
    }

    private static Object schemas(Call call) {
        Address address = call.address();
        Map<SubjectName, List<SubjectName>> aliases = address.flag("aliases") ? aliasesByTarget(call) : Map.of();
        Predicate<SubjectName> isSelected = name -> address.selects(name)
                || aliases.getOrDefault(name, List.of()).stream().anyMatch(address::selects);
        List<Version> versions = address.page(call.catalog().subjects().entrySet().stream()
                .filter(subject -> isSelected.test(subject.getKey()) && call.mayRead(subject.getKey()))
                .map(Map.Entry::getValue)
                .flatMap(subject -> address.flag("latestOnly")
                        ? subject.newestFirst().filter(address::shows).limit(1)
                        : subject.oldestFirst().filter(address::shows))
                .filter(version -> address.parameter("ruleType").stream()
                        .allMatch(version.schema().contract()::hasRuleOf)));
        List<Object> described = new ArrayList<>();
        long length = 0;
        for (Version version : versions) {
            Map<String, Object> json = call.describe(version);
            described.add(json);
            if (aliases.containsKey(version.subject())) {
                json.put("aliases", aliases.get(version.subject()));
                length += json.get("aliases").toString().length();
            }
            length += version.schema().withText((String) json.get("schema")).length();
            // Another form needs a parse, which reads the references too.
            length += address.parameter("format").isPresent() ? Imports.lengthOf(version, call.catalog()) : 0;
            if (length > Limits.JSON_LENGTH_MAX) {
                throw new Refusal(
                        Reason.TOO_LARGE,
                        "The schemas have more than " + Limits.JSON_LENGTH_MAX
                                + " characters. Ask for a part of them, with offset and limit or with subjectPrefix.");
            }
        }
        return described;
    }

    private static Map<SubjectName, List<SubjectName>> aliasesByTarget(Call call) {
        return call.registry().configs().keySet().stream()
                .filter(name -> !call.registry().unalias(name).equals(name) && call.mayRead(name))
                .collect(Collectors.groupingBy(call.registry()::unalias, TreeMap::new, Collectors.toList()));
    }

    private static Object schemaWithId(Call call) {
        Version version = withId(call);
        Map<String, Object> json = schemaOf(call, version);
        if (call.address().flag("fetchMaxId")) {
            json.put("maxId", call.registry().highestId(version.context()));
        }
        return json;
    }

    private static Map<String, Object> schemaOf(Call call, Version version) {
        Map<String, Object> json = call.describe(version);
        json.keySet().removeAll(List.of("id", "deleted"));
        return json;
    }

    private static Version withId(Call call) {
        String text = call.variables().get("id");
        if (!text.matches("-?[0-9]{1,10}") || Long.parseLong(text) != (int) Long.parseLong(text)) {
            throw RestApi.noRoute();
        }
        int id = Integer.parseInt(text);
        SubjectName hint = call.registry()
                .unalias(call.address()
                        .subject(call.address().parameter("subject").orElse("")));
        Version found = call.catalog().resolve(id, hint).orElseThrow(() -> notFound(text));
        return readable(call, found, call.catalog().withId(found.context(), id));
    }

    private static Version withGuid(Call call) {
        Version found = allWithGuid(call)
                .findFirst()
                .orElseThrow(() -> notFound(call.variables().get("guid")));
        return readable(call, found, allWithGuid(call));
    }

    private static Object idsWithGuid(Call call) {
        return allWithGuid(call)
                .filter(version -> call.mayRead(version.subject()))
                .sorted(Comparator.comparing(Version::context).thenComparingInt(Version::id))
                .map(version -> new TreeMap<>(Map.of("context", version.context(), "id", version.id())))
                .distinct()
                .toList();
    }

    private static Stream<Version> allWithGuid(Call call) {
        String text = call.variables().get("guid");
        try {
            return call.catalog().withGuid(UUID.fromString(text));
        } catch (IllegalArgumentException invalid) {
            throw notFound(text);
        }
    }

    private static Version readable(Call call, Version found, Stream<Version> others) {
        return Stream.concat(Stream.of(found), others)
                .filter(version -> version.schema().equals(found.schema()) && call.mayRead(version.subject()))
                .findFirst()
                .orElseThrow(() -> new Refusal(
                        Reason.FORBIDDEN, "The schema needs the right DESCRIBE on the topic of one of its subjects."));
    }

    private static Stream<Version> holders(Call call) {
        Version found = withId(call);
        return call.catalog()
                .withId(found.context(), found.id())
                .filter(version -> call.address().shows(version) && call.mayRead(version.subject()))
                .sorted(Comparator.comparing(Version::subject).thenComparingInt(Version::number));
    }

    private static Map<String, Object> placeOf(Version version) {
        return new TreeMap<>(Map.of("subject", version.subject(), "version", version.number()));
    }

    private static Refusal notFound(String id) {
        return new Refusal(Reason.NO_SCHEMA, "Schema " + id + " not found");
    }
}
