package io.ottla.registry.rest;

import io.ottla.registry.decide.Decided;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.image.Registry;
import io.ottla.registry.image.SubjectName;
import io.ottla.registry.parse.Parser;
import io.ottla.registry.topic.SchemaTopic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Answers the requests of the registry's API. Any thread may use it, but a check can take seconds.
 *
 * <p>A server first tries {@link #answerWithoutCatchingUp}. If that has no answer, it reads the topic to its end, and
 * calls {@link #decide}. If it cannot, it tries the former again, with {@link Reach#CUT_OFF}.
 */
public final class RestApi {
    /** The largest body that a server has to read: the longest schema, with room for its escapes. */
    public static final int BODY_BYTES_MAX = 4 * Limits.TEXT_LENGTH_MAX;

    private static final List<Route> ROUTES = Stream.of(
                    SubjectRoutes.all(),
                    SchemaRoutes.all(),
                    SettingRoutes.all(),
                    List.of(
                            Route.reading("GET /", call -> Map.of()).lasting(),
                            Route.reading("GET /contexts", RestApi::contexts)))
            .flatMap(List::stream)
            .toList();

    private record Routed(Route route, Call call) {}

    private final Parser parser;
    private final long bytesMax;
    private final List<Route> routes;

    /** @param bytesMax the heap that the registry may need. Beyond it, only changes that add nothing are accepted */
    public RestApi(Parser parser, long bytesMax) {
        this(parser, bytesMax, ROUTES);
    }

    private RestApi(Parser parser, long bytesMax, List<Route> routes) {
        this.routes = routes;
        this.parser = parser;
        this.bytesMax = bytesMax;
    }

    /** Returns this API with the routes that describe its server. */
    public RestApi servedBy(Server server) {
        return new RestApi(
                parser,
                bytesMax,
                Stream.concat(routes.stream(), server.routes().stream()).toList());
    }

    /** The routes of an API with a server, each as in {@code GET /subjects/{subject}}. For tests that cover all. */
    public static List<String> routeNames() {
        return Stream.concat(ROUTES.stream(), new Server(() -> "", "").routes().stream())
                .map(route -> route.method() + " /" + String.join("/", route.pattern()))
                .toList();
    }

    /** Answers from an image that may be behind: a known id, version or schema, or an address without a route. */
    public Optional<Response> answerWithoutCatchingUp(Request request, Registry registry, Rights rights, Reach reach) {
        Routed routed;
        try {
            routed = route(request, registry, rights);
        } catch (Refusal refusal) {
            return Optional.of(Response.error(refusal.reason(), refusal.getMessage()));
        }
        try {
            return routed.route().lasts().test(routed.call(), reach)
                    ? Optional.of(routed.route().handler().apply(routed.call()))
                            .filter(decided -> decided.changes().isEmpty())
                            .map(Decided::result)
                    : Optional.empty();
        } catch (Refusal | TooLargeException decidedLater) {
            return Optional.empty();
        }
    }

    /** @param topic has all records that were committed when the request came */
    public Outcome decide(Request request, SchemaTopic topic, Rights rights) {
        try {
            Routed routed = route(request, topic.registry(), rights);
            Decided<Response> decided = routed.route().handler().apply(routed.call());
            if (decided.changes().isEmpty()) {
                return new Outcome(decided.result(), List.of());
            }
            if (topic.after(decided.changes()).bytes()
                    > Math.max(bytesMax, topic.registry().bytes())) {
                throw new TooLargeException("The registry is full: its schemas and settings may take " + bytesMax
                        + " bytes of heap. Delete versions permanently, or give the brokers more heap.");
            }
            return new Outcome(decided.result(), topic.recordsFor(decided.changes()), decided.changes());
        } catch (Refusal refusal) {
            return new Outcome(Response.error(refusal.reason(), refusal.getMessage()), List.of());
        } catch (TooLargeException tooLarge) {
            return new Outcome(Response.error(Reason.TOO_LARGE, tooLarge.getMessage()), List.of());
        }
    }

    private Routed route(Request request, Registry registry, Rights rights) {
        Address address = Address.of(request);
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        boolean isKnownPath = false;
        for (Route route : routes) {
            Optional<Map<String, String>> variables = route.match(address.segments());
            if (variables.isPresent() && route.method().equals(method)) {
                // Not for unknown paths: serializers ask for associations first, and go on only after a 404.
                Lacking.checkParameters(address);
                return new Routed(route, new Call(address, variables.get(), request.body(), registry, parser, rights));
            }
            isKnownPath |= variables.isPresent();
        }
        throw isKnownPath ? new Refusal(Reason.WRONG_METHOD, "HTTP 405 Method Not Allowed") : noRoute();
    }

    static Refusal noRoute() {
        return new Refusal(Reason.NO_ROUTE, "HTTP 404 Not Found");
    }

    private static Object contexts(Call call) {
        return call.address()
                .page(Stream.concat(Stream.of(SubjectName.DEFAULT_CONTEXT), call.catalog().contexts().stream())
                        .distinct()
                        .filter(name -> name.startsWith(
                                call.address().parameter("contextPrefix").orElse(""))));
    }
}
