package io.ottla.registry.rest;

import io.ottla.registry.decide.Candidate;
import io.ottla.registry.decide.Compatibility;
import io.ottla.registry.decide.Decided;
import io.ottla.registry.decide.Deletion;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.image.Subject;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.image.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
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
                Route.changing("POST " + VERSIONS, RegistrationRoute::register).lastingIf(RegistrationRoute::lasts),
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
        boolean deletedAsNegative = call.address().flag("deletedAsNegative");
        List<Integer> numbers = call.catalog()
                .subject(name)
                .oldestFirst()
                .filter(version -> deletedAsNegative || call.address().shows(version))
                .map(version -> deletedAsNegative && version.isDeleted() ? -version.number() : version.number())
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
                        .everReferringTo(version.key())
                        .filter(call.address()::shows)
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
        var check = new Compatibility(call.registry(), call.parser(), registrable(call, name));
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

    /** As in a registration, a stored version passes even if it would be refused as a new one. */
    private static Candidate registrable(Call call, SubjectName name) {
        try {
            return call.candidateFor(name, Format.Strictness.STRICT);
        } catch (Refusal | TooLargeException asNew) {
            Candidate candidate = call.candidateFor(name, Format.Strictness.LENIENT);
            if (candidate.findIn(call.catalog(), call.parser(), false).isEmpty()) {
                throw asNew;
            }
            return candidate;
        }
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
