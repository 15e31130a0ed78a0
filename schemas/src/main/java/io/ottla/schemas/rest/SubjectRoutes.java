package io.ottla.schemas.rest;

import io.ottla.schemas.decide.Compatibility;
import io.ottla.schemas.decide.Decided;
import io.ottla.schemas.decide.Deletion;
import io.ottla.schemas.decide.Reason;
import io.ottla.schemas.decide.Refusal;
import io.ottla.schemas.decide.Registration;
import io.ottla.schemas.format.Format;
import io.ottla.schemas.image.Schema;
import io.ottla.schemas.image.Subject;
import io.ottla.schemas.image.SubjectName;
import io.ottla.schemas.image.Version;
import io.ottla.storage.json.JsonFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The routes below {@code /subjects} and {@code /compatibility}. */
final class SubjectRoutes {
    private static final String VERSIONS = "/subjects/{subject}/versions";
    private static final String VERSION = VERSIONS + "/{version}";

    private SubjectRoutes() {}

    static List<Route> all() {
        BiPredicate<Call, Reach> isFixed =
                (call, reach) -> call.versionNumber().isPresent() || reach == Reach.NO_LEADER;
        return List.of(
                Route.reading("GET /subjects", SubjectRoutes::subjects),
                Route.reading("POST /subjects/{subject}", SubjectRoutes::lookUp).lasting(),
                Route.changing("DELETE /subjects/{subject}", SubjectRoutes::deleteSubject),
                Route.reading("GET " + VERSIONS, SubjectRoutes::versions),
                Route.changing("POST " + VERSIONS, SubjectRoutes::register).lastingIf(SubjectRoutes::asksOnlyForId),
                Route.reading("GET " + VERSION, call -> call.describe(version(call)))
                        .lastingIf(isFixed),
                Route.reading("GET " + VERSION + "/schema", call -> Response.ofText(call.textOf(version(call))))
                        .lastingIf(isFixed),
                Route.reading("GET " + VERSION + "/referencedby", SubjectRoutes::referrers),
                Route.changing("DELETE " + VERSION, SubjectRoutes::deleteVersion),
                Route.reading("GET /subjects/{subject}/metadata", SubjectRoutes::latestWithMetadata)
                        .lastingIf((call, reach) -> reach == Reach.NO_LEADER),
                Route.reading("POST /compatibility" + VERSIONS, SubjectRoutes::compare),
                Route.reading("POST /compatibility" + VERSION, SubjectRoutes::compare));
    }

    private static Object subjects(Call call) {
        Address address = call.address();
        Predicate<Subject> isShown = address.flag("deletedOnly")
                ? subject -> subject.latest().isEmpty()
                : subject -> address.flag("deleted") || subject.latest().isPresent();
        return address.page(call.catalog().subjects().entrySet().stream()
                .filter(subject -> address.selects(subject.getKey()) && isShown.test(subject.getValue()))
                .map(Map.Entry::getKey)
                .filter(call::mayRead));
    }

    private static Object versions(Call call) {
        SubjectName name = call.subject(Rights.Operation.DESCRIBE);
        List<Integer> numbers = call.catalog()
                .subject(name)
                .oldestFirst()
                .filter(call.address()::shows)
                .map(Version::number)
                .toList();
        if (numbers.isEmpty()) {
            throw Refusal.noSubject(name);
        }
        return call.address().page(numbers.stream());
    }

    private static Version version(Call call) {
        return call.version(
                call.subject(Rights.Operation.DESCRIBE), call.address().flag("deleted"));
    }

    private static Object referrers(Call call) {
        Version version = call.version(call.subject(Rights.Operation.DESCRIBE), true);
        return call.address()
                .page(call.catalog()
                        .referringTo(version.key())
                        .map(Version::id)
                        .distinct()
                        .sorted());
    }

    private static Object lookUp(Call call) {
        SubjectName name = call.subject(Rights.Operation.DESCRIBE);
        boolean alsoDeleted = call.address().flag("deleted");
        Subject subject = call.catalog().subject(name);
        if (alsoDeleted ? subject.isEmpty() : subject.latest().isEmpty()) {
            throw Refusal.noSubject(name);
        }
        Optional<Version> found =
                call.candidateFor(name, Format.Strictness.LENIENT).findIn(call.catalog(), call.parser(), alsoDeleted);
        return call.describe(found.orElseThrow(() -> new Refusal(Reason.NO_SCHEMA, "Schema not found")));
    }

    /** Finds the newest version whose metadata has all pairs of {@code key} and {@code value}. */
    private static Object latestWithMetadata(Call call) {
        SubjectName name = call.subject(Rights.Operation.DESCRIBE);
        List<String> keys = call.address().all("key");
        List<String> values = call.address().all("value");
        if (keys.size() != values.size()) {
            throw new Refusal(Reason.BAD_REQUEST, "Each parameter key needs a parameter value.");
        }
        Optional<Version> found = call.catalog()
                .subject(name)
                .newestFirst()
                .filter(call.address()::shows)
                .filter(version -> IntStream.range(0, keys.size())
                        .allMatch(i -> version.schema()
                                .contract()
                                .property(keys.get(i))
                                .equals(Optional.of(values.get(i)))))
                .findFirst();
        return call.describe(found.orElseThrow(() -> new Refusal(Reason.NO_SCHEMA, "Schema not found")));
    }

    private static Decided<Response> register(Call call) {
        SubjectName name = call.subject(Rights.Operation.WRITE);
        JsonFields json = new JsonFields(call.json());
        Schema sent = call.schemaFor(name, json);
        Decided<Version> decided = new Registration(call.registry(), call.parser())
                .register(name, sent, call.address().flag("normalize"), wishIn(json));
        Map<String, Object> answer = call.describe(decided.result());
        answer.remove("subject");
        answer.put("schema", call.textLike(sent, decided.result()));
        return Route.answer(answer, decided.changes());
    }

    /**
     * A known schema's id stays right, even if another node has deleted its version. But the registration would then add
     * a version, so a node that can catch up does so.
     */
    private static boolean asksOnlyForId(Call call, Reach reach) {
        return reach != Reach.WHOLE;
    }

    /** Clients send -1 for "no id", and 0 or -1 for "no version". */
    private static Registration.Wish wishIn(JsonFields json) {
        try {
            int id = json.has("id") ? json.integer("id") : -1;
            int version = json.has("version") ? json.integer("version") : 0;
            String guid = json.has("guid") ? json.text("guid") : "";
            return new Registration.Wish(
                    id < 0 ? OptionalInt.empty() : OptionalInt.of(id),
                    version < 1 ? OptionalInt.empty() : OptionalInt.of(version),
                    guid.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(guid)));
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw Refusal.invalidSchema("its id and version must be numbers of 32 bits, and its guid a UUID");
        }
    }

    private static Decided<Response> deleteSubject(Call call) {
        SubjectName name = call.subject(Rights.Operation.ALTER_CONFIGS);
        var decided =
                new Deletion(call.registry()).ofSubject(name, call.address().flag("permanent"));
        return Route.answer(decided.result(), decided.changes());
    }

    private static Decided<Response> deleteVersion(Call call) {
        Version version = call.version(call.subject(Rights.Operation.ALTER_CONFIGS), true);
        var decided =
                new Deletion(call.registry()).ofVersion(version, call.address().flag("permanent"));
        return Route.answer(decided.result(), decided.changes());
    }

    private static Object compare(Call call) {
        SubjectName name = call.subject(Rights.Operation.DESCRIBE);
        Subject subject = call.catalog().subject(name);
        var check =
                new Compatibility(call.registry(), call.parser(), call.candidateFor(name, Format.Strictness.STRICT));
        List<String> problems = call.variables().containsKey("version")
                ? namedVersion(call, subject).map(check::problemsWith).orElse(List.of())
                : check.problems();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("is_compatible", problems.isEmpty());
        if (call.address().flag("verbose")) {
            json.put("messages", problems);
        }
        return json;
    }

    /** Empty for the latest version of a new subject, since any first schema is compatible. */
    private static Optional<Version> namedVersion(Call call, Subject subject) {
        OptionalInt number = call.versionNumber();
        return number.isEmpty()
                ? subject.latest()
                : Optional.of(subject.version(number.getAsInt())
                        .filter(Version::isLive)
                        .orElseThrow(() -> Refusal.noVersion(number.getAsInt())));
    }
}
