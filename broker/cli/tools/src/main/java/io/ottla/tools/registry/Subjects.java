package io.ottla.tools.registry;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.image.Config;
import io.ottla.registry.image.Mode;
import io.ottla.registry.image.Schema;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.VersionKey;
import io.ottla.registry.payload.Framed;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The routes of a registry. A miss is an empty result, and any other refusal a {@link RegistryException}. */
public final class Subjects {
    public static final String LATEST = "latest";

    /** The pattern of a version as a user names it. */
    public static final String VERSION = "latest|[1-9][0-9]{0,8}";

    /** A version as the registry has it. */
    public record Stored(VersionKey key, int id, Schema schema) {}

    private final RegistryClient registry;

    public Subjects(RegistryClient registry) {
        this.registry = registry;
    }

    public List<String> names() {
        return items(registry.get("/subjects"), String::valueOf);
    }

    /** The numbers of the live versions, in rising order. */
    public List<Integer> numbers(SubjectName subject) {
        return items(registry.get(pathOf(subject) + "/versions"), number -> Integer.valueOf(String.valueOf(number)));
    }

    /** @param version the number of a live version, or {@link #LATEST} */
    public Optional<Stored> version(SubjectName subject, String version) {
        return stored(subject, registry.get(pathOf(subject) + "/versions/" + version));
    }

    public static RegistryException missing(SubjectName subject, String version) {
        return new RegistryException(
                "the registry has no " + (version.equals(LATEST) ? "" : "version " + version + " of ") + "subject '"
                        + subject + "'; see 'ottla schemas list'");
    }

    /** Also finds a soft-deleted version, as a reference does. */
    public Optional<Stored> version(VersionKey key) {
        return stored(key.subject(), ask(key));
    }

    /** @param subject leads to the context of an id */
    public Optional<Schema> schema(Framed.Pointer pointer, SubjectName subject) {
        return read(ask(pointer, subject), Schema::in);
    }

    /** Finds the subject's live version with this schema. */
    public Optional<Stored> lookUp(SubjectName subject, Schema schema) {
        return stored(subject, registry.post(pathOf(subject), bodyOf(schema)));
    }

    /** Tells if a version of the subject has this schema, even a soft-deleted one. */
    public boolean hasEverHad(SubjectName subject, Schema schema) {
        return stored(subject, registry.post(pathOf(subject) + "?deleted=true", bodyOf(schema)))
                .isPresent();
    }

    /** The settings that hold for the subject. */
    public Config config(SubjectName subject) {
        return read(registry.get("/config/" + encoded(subject) + "?defaultToGlobal=true"), json -> {
                    Map<String, Object> fields = new LinkedHashMap<>();
                    json.values().forEach((name, value) -> fields.put(name.toString(), value));
                    return new Config(fields);
                })
                .orElse(Config.EMPTY);
    }

    /** The mode that holds for a registration. Empty if the registry lacks modes, or hides them from this user. */
    public Optional<Mode> mode(SubjectName subject) {
        SubjectName target = ifTold("/config/", subject, Config.ALIAS)
                .map(alias -> SubjectName.parse(alias, subject.context()))
                .orElse(subject);
        return ifTold("/mode/", target, "mode").flatMap(Mode::named);
    }

    private Optional<String> ifTold(String route, SubjectName subject, String field) {
        try {
            return Optional.of(registry.get(route + encoded(subject) + "?defaultToGlobal=true"))
                    .filter(RegistryClient.Answer::isOk)
                    .flatMap(RegistryClient.Answer::json)
                    .map(json -> json.values().get(field))
                    .map(Object::toString)
                    .filter(text -> !text.isEmpty());
        } catch (RegistryException notImplemented) {
            return Optional.empty();
        }
    }

    /** Returns the reasons against the schema as the subject's next version. */
    public List<String> problems(SubjectName subject, Schema schema) {
        String path = "/compatibility" + pathOf(subject) + "/versions";
        return read(registry.post(path + "?verbose=true", bodyOf(schema)), Subjects::problemsIn)
                // A registry may lack that route. With both missing, the subject is new.
                .or(() -> read(registry.post(path + "/latest?verbose=true", bodyOf(schema)), Subjects::problemsIn))
                .orElse(List.of());
    }

    private static List<String> problemsIn(JsonFields verdict) {
        if (verdict.get("is_compatible", Boolean.class)) {
            return List.of();
        }
        return verdict.values().get("messages") instanceof List<?> messages && !messages.isEmpty()
                ? messages.stream().map(String::valueOf).toList()
                : List.of("The registry finds it incompatible, and gives no reason.");
    }

    public Stored register(SubjectName subject, Schema schema) {
        RegistryClient.Answer answer = registry.post(pathOf(subject) + "/versions", bodyOf(schema));
        // Older registries answer only with the id.
        boolean isWhole =
                read(answer, json -> json.has("version") && json.has("schema")).orElseThrow(() -> refusal(answer));
        return (isWhole ? stored(subject, answer) : lookUp(subject, schema))
                .orElseThrow(() -> new RegistryException(
                        "the registry has taken the schema, but does not show it yet; try again"));
    }

    RegistryClient.Answer ask(VersionKey key) {
        return registry.get(pathOf(key.subject()) + "/versions/" + key.number() + "?deleted=true");
    }

    RegistryClient.Answer ask(Framed.Pointer pointer, SubjectName subject) {
        return switch (pointer) {
            case Framed.Guid guid -> registry.get("/schemas/guids/" + guid.guid());
            case Framed.Id id -> {
                String path = "/schemas/ids/" + id.id();
                RegistryClient.Answer answer = registry.get(path + "?subject=" + encoded(subject));
                // The subject leads to the id's context. Some registries take it for a condition.
                yield answer.status() == HttpURLConnection.HTTP_NOT_FOUND ? registry.get(path) : answer;
            }
        };
    }

    private static Optional<Stored> stored(SubjectName subject, RegistryClient.Answer answer) {
        return read(
                answer,
                json -> new Stored(
                        new VersionKey(subject, json.integer("version")), json.integer("id"), Schema.in(json)));
    }

    /** The parser takes only objects, so the list gets one around it. */
    private static <T> List<T> items(RegistryClient.Answer answer, Function<Object, T> reader) {
        String body = answer.isOk() ? "{\"list\":" + answer.body() + "}" : answer.body();
        return read(new RegistryClient.Answer(answer.status(), body), json -> {
                    List<?> items = json.get("list", List.class);
                    return items.stream().map(reader).toList();
                })
                .orElse(List.of());
    }

    private static <T> Optional<T> read(RegistryClient.Answer answer, Function<JsonFields, T> reader) {
        if (answer.status() == HttpURLConnection.HTTP_NOT_FOUND) {
            return Optional.empty();
        }
        if (!answer.isOk()) {
            throw refusal(answer);
        }
        try {
            return Optional.of(
                    reader.apply(answer.json().orElseThrow(() -> new IllegalArgumentException("it is no JSON"))));
        } catch (IllegalArgumentException | ArithmeticException malformed) {
            throw new RegistryException("the registry's response cannot be read: " + malformed.getMessage());
        }
    }

    private static RegistryException refusal(RegistryClient.Answer answer) {
        return new RegistryException("the registry responds with " + answer.reason());
    }

    private static String bodyOf(Schema schema) {
        Map<String, Object> json = new LinkedHashMap<>();
        schema.putInto(json);
        return CompactJson.of(json);
    }

    private static String pathOf(SubjectName subject) {
        return "/subjects/" + encoded(subject);
    }

    private static String encoded(SubjectName subject) {
        return URLEncoder.encode(subject.toString(), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
