package io.ottla.broker.console;

import io.ottla.broker.console.access.AccessPages;
import io.ottla.broker.console.access.OwnAuthorizer;
import io.ottla.broker.console.action.Actions;
import io.ottla.broker.console.action.BinList;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.history.HistoryPages;
import io.ottla.broker.console.history.Recorder;
import io.ottla.broker.console.history.TrafficPages;
import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.Caller;
import io.ottla.broker.console.request.Query;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.request.Route;
import io.ottla.broker.console.schema.OwnRegistry;
import io.ottla.broker.console.schema.RecordDecoder;
import io.ottla.broker.console.schema.RecordEncoder;
import io.ottla.broker.console.schema.SchemaCheck;
import io.ottla.broker.console.schema.SchemaSight;
import io.ottla.broker.console.schema.SubjectPages;
import io.ottla.broker.console.search.Remainder;
import io.ottla.broker.console.setting.Configured;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.RefusedLoginException;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.hot.HotFinder;
import io.ottla.broker.status.hot.HotJson;
import io.ottla.broker.status.hot.HotReport;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.team.Teams;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Answers the console's requests under {@code /api}. {@code now} is the data of the start page. Any thread may call
 * this class, and waits for the answer.
 *
 * <pre>
 *                                       parameters
 *   GET  /api/now
 *   GET  /api/me                        topic, group
 *   GET  /api/topics                    find, sort, limit, internal
 *   GET  /api/topics/NAME
 *   GET  /api/topics/NAME/settings      changeable
 *   GET  /api/topics/NAME/count
 *   GET  /api/topics/NAME/users         limit
 *   GET  /api/topics/NAME/history       range
 *   GET  /api/topics/NAME/hot
 *   GET  /api/topics/NAME/messages      see {@link MessageWindow}
 *   GET  /api/topics/NAME/search        the same, and next; see {@link TopicSearch}
 *   GET  /api/topics/NAME/encodings
 *   GET  /api/topics/NAME/letters       next; see {@link LetterPages}
 *   POST /api/topics/NAME/replay        apply
 *   POST /api/topics/NAME/messages      see {@link MessageSender}
 *   GET  /api/bin                       find, limit
 *   GET  /api/groups                    find, limit
 *   GET  /api/groups/NAME
 *   GET  /api/groups/NAME/settings      changeable
 *   GET  /api/groups/NAME/history       range
 *   GET  /api/brokers/ID/settings       changeable
 *   GET  /api/subjects                  find, limit, deleted
 *   GET  /api/subjects/NAME             limit
 *   GET  /api/subjects/NAME/schema      version
 *   GET  /api/acls, users, quotas       find, limit
 *   GET  /api/users/NAME                host, kind, resource
 *   GET  /api/users/NAME/history        range, client
 *   GET  /api/traffic
 *   GET  /api/teams
 *   GET  /api/cluster
 *   GET  /api/history                   range
 *   GET  /api/hot
 *   POST, all others                    apply; see {@link Actions}
 * </pre>
 */
final class Api {
    /** If most controllers have ended, no answer comes. The user wants to see the rest of the page soon. */
    private static final int CONTROLLER_TIMEOUT_MS = 5_000;

    private static final int HOT_KEY_LENGTH_MAX = 256;

    private static final Set<String> WITHOUT_PARAMETERS =
            Set.of("now", "cluster", "traffic", "teams", "topics/NAME", "topics/NAME/count", "groups/NAME");

    private final ClusterClient.Home home;
    private final LongSupplier clockMs;
    private final Findings.Source findings;
    private final Optional<OwnRegistry> registry;
    private final OwnAuthorizer authorizer;
    private final Supplier<Teams> teams;
    private final Metrics metrics;
    private final Recorder history;
    private final Writes writes;
    private final Watch watch;
    private final StartPage startPage;
    private final SharedAnswers shared;
    private final Turns turns;
    private final DetailPages details;
    private final Posts posts;

    /**
     * Keeps the page about the cluster. It is kept for longer than others, because rendering it asks the controller.
     */
    private final SharedAnswers clusterPage;

    /** @param threads runs the {@link Watch}, which looks at the cluster each second while the console is in use */
    Api(ClusterClient.Home user, OwnFacts own, Writes writes, Executor threads, LongSupplier clockMs, Copies copies) {
        this.home = user.knowing(own.authorizer().knownRights(user, clockMs));
        this.findings = own.findings();
        this.registry = own.registry();
        this.authorizer = own.authorizer();
        this.teams = own.teams();
        this.metrics = own.metrics();
        this.history = own.history();
        this.writes = writes;
        this.clockMs = clockMs;
        Copies.Copy copy = copies.newCopy(this::forgetSurvey);
        this.watch = new Watch(home, own.metrics(), threads, clockMs, copy);
        this.shared = new SharedAnswers(clockMs, SharedAnswers.UNTIL_NEXT_REQUEST_MS);
        this.clusterPage = new SharedAnswers(clockMs, SharedAnswers.KEPT_MS_MAX);
        this.turns = new Turns(home, shared);
        this.details = new DetailPages(home, own, watch, copies, copy, turns);
        this.startPage = new StartPage(home, findings, details::mayRead, copy::isCut, threads, clockMs);
        this.posts = new Posts(home, own, writes, threads, clockMs, this::showChangeSoon);
    }

    private void showChangeSoon() {
        watch.hurry();
        startPage.forget();
    }

    private void forgetSurvey() {
        startPage.forget();
    }

    /**
     * Answers a GET.
     *
     * @param path the part after {@code /api/}, as sent
     * @param rawQuery null if there is none
     * @return JSON, which the caller must not change
     * @throws IOException when a broker does not answer
     */
    byte[] get(String path, String rawQuery) throws Exception {
        try {
            return registry.isPresent()
                    ? registry.get().render(home, sight -> page(path, rawQuery, Optional.of(sight)))
                    : page(path, rawQuery, Optional.empty());
        } finally {
            // After a refused login, both a page and an exception would tell of brokers that do not answer.
            checkLogin();
        }
    }

    /** True once the console's own broker has refused the user's login, as it does after a change of the password. */
    boolean isLoginRefused() {
        return home.isLoginRefused().get();
    }

    private void checkLogin() throws Refusal {
        if (isLoginRefused()) {
            throw Refusal.wrongLogin();
        }
    }

    private byte[] page(String path, String rawQuery, Optional<SchemaSight> schemas) throws Exception {
        Query query = Query.parse(rawQuery);
        Route route = Route.of(path, query);
        String name = route.name();
        // A parameter without effect, such as one against caches, must not make the console render a page again.
        String address = WITHOUT_PARAMETERS.contains(route.kind()) ? route.kind() + "/" + name : path + "?" + rawQuery;
        return switch (route.kind()) {
            case "now" -> startPage.render(watch.viewUnless(findings.isDiskHanging()), address);
            case "me" -> me(query).toBytes();
            case "topics" ->
                turns.computed(watch.view(), address, view -> Pages.topics(view, query, findings::isTiered));
            case "topics/NAME" -> details.topicPage(address, name, schemas);
            case "topics/NAME/settings" -> settings(address, Configured.topic(name), query);
            case "topics/NAME/count" ->
                shared.get(
                        address,
                        () -> turns.asClient(DetailPages.LEADER_TIMEOUT_MS, client -> RecordCounts.of(client, name)));
            case "topics/NAME/users" ->
                turns.asked(address, client -> new AccessPages(client, authorizer).ofTopic(name, query));
            case "topics/NAME/messages" -> messages(address, name, query, schemas);
            case "topics/NAME/search" -> search(name, query, schemas);
            case "topics/NAME/letters" -> letters(name, query);
            case "topics/NAME/encodings" ->
                turns.alone(() -> encodings(name, schemas)).toBytes();
            case "topics/NAME/hot" ->
                sampled(client -> hot(schemas, new HotFinder(client).inTopic(Fetches.topic(client, name))));
            case "hot" -> sampled(client -> hot(schemas, new HotFinder(client).inCluster(Topics.all(client))));
            case "bin" -> turns.asked(address, client -> new BinList(client).page(query));
            case "groups" -> turns.computed(watch.view(), address, view -> Pages.groups(view, query));
            case "groups/NAME" -> details.groupPage(address, name);
            case "groups/NAME/settings" -> settings(address, Configured.group(name), query);
            case "brokers/NAME/settings" -> {
                // They tell of paths and users, and the console needs them only to change them.
                writes.require(Writes.ALL);
                yield settings(address, Configured.broker(name), query);
            }
            case "subjects" ->
                shared.get(address, () -> turns.alone(() -> subjects(schemas).subjects(query)));
            case "subjects/NAME" ->
                shared.get(address, () -> turns.alone(() -> subjects(schemas).subject(name, query)));
            case "subjects/NAME/schema" ->
                turns.alone(() -> subjects(schemas).schema(name, query)).toBytes();
            case "acls" -> turns.asked(address, client -> new AccessPages(client, authorizer).acls(query));
            case "quotas" -> turns.asked(address, client -> new AccessPages(client, authorizer).quotas(query));
            case "users" -> turns.asked(address, client -> new AccessPages(client, authorizer).users(query));
            case "users/NAME" -> turns.asked(address, client -> new AccessPages(client, authorizer).user(name, query));
            case "teams" ->
                turns.asked(
                        address,
                        client -> TeamReport.require(client, TeamReport.Detail.USE)
                                .toJson());
            case "cluster" -> cluster(address);
            case "history" -> shared.get(address, history(query)::cluster);
            case "topics/NAME/history" -> history(query).topic(name).toBytes();
            case "groups/NAME/history" -> history(query).group(name).toBytes();
            case "users/NAME/history" -> traffic().history(name, query).toBytes();
            case "traffic" -> shared.get(address, () -> traffic().list());
            default -> throw Refusal.notFound("there is no such page");
        };
    }

    private JsonObject me(Query query) throws IOException, Refusal {
        return turns.alone(() -> authorizer.rightsOf(home, query, clockMs.getAsLong()))
                .put("hasTraffic", history.hasTraffic())
                .put("hasTeams", !teams.get().all().isEmpty());
    }

    private HistoryPages history(Query query) throws Refusal {
        return new HistoryPages(history, authorizer.of(home, clockMs), query);
    }

    private TrafficPages traffic() throws Refusal {
        return new TrafficPages(history, home.session().principal(), authorizer.of(home, clockMs));
    }

    private byte[] messages(String address, String topic, Query query, Optional<SchemaSight> schemas) throws Exception {
        MessageWindow window = MessageWindow.of(query);
        Turns.Work reading = client -> new MessageReader(client, topic, window, () -> decoder(schemas)).read();
        return shared.get(address, () -> turns.asClient(reading));
    }

    private byte[] search(String topic, Query query, Optional<SchemaSight> schemas) throws Exception {
        MessageWindow window = MessageWindow.of(query);
        Remainder next = Remainder.parse(query.text("next"));
        Counter produces = metrics.counter(MetricName.of("requests_total", "api", "Produce"));
        return turns.asClient(client ->
                        new TopicSearch(client, topic, window, () -> decoder(schemas)).step(next, produces::sum))
                .toBytes();
    }

    private byte[] letters(String topic, Query query) throws Exception {
        return turns.asClient(client -> new LetterPages(client, topic).errors(query))
                .toBytes();
    }

    private byte[] sampled(Turns.Work work) throws Exception {
        return turns.asClient(HotFinder.ANSWER_TIMEOUT_MS, work).toBytes();
    }

    private static JsonObject encodings(String topic, Optional<SchemaSight> schemas) throws Refusal {
        return RecordEncoder.choicesOf(schemas.orElseThrow(Refusal::noRegistry), topic);
    }

    private static SubjectPages subjects(Optional<SchemaSight> schemas) throws Refusal {
        SchemaSight sight = schemas.orElseThrow(Refusal::noRegistry);
        return new SubjectPages(sight);
    }

    private Optional<RecordDecoder> decoder(Optional<SchemaSight> schemas) {
        return schemas.isPresent() ? Optional.of(new RecordDecoder(schemas.get(), clockMs)) : Optional.empty();
    }

    private JsonObject hot(Optional<SchemaSight> schemas, HotReport report) {
        Optional<RecordDecoder> decoder = decoder(schemas);
        return HotJson.of(report, (topic, key, json) -> {
            if (decoder.isPresent()) {
                decoder.get().describe(new RecordDecoder.Part(topic, true, key, List.of()), json, HOT_KEY_LENGTH_MAX);
            }
        });
    }

    private byte[] cluster(String address) throws Exception {
        View view = watch.view();
        if (!view.snapshot().sight().hasCluster()) {
            // The brokers would refuse each request, and log it.
            return Turns.seen(
                    view, address, seen -> Pages.cluster(seen).putNull("moves").putNull("controllers"));
        }
        return clusterPage.get(address, () -> {
            try (ClusterClient client = new ClusterClient(home, CONTROLLER_TIMEOUT_MS)) {
                return Inquiries.addTo(Pages.cluster(view), client).put("movesTime", clockMs.getAsLong());
            }
        });
    }

    private byte[] settings(String address, Configured owner, Query query) throws Exception {
        return turns.asked(address, query.flag("changeable") ? owner::changeable : owner::changed);
    }

    /** Waits until the pages may have changed. */
    void awaitNext() throws Refusal, InterruptedException {
        watch.awaitNextUnless(findings.isDiskHanging());
    }

    /** Answers a POST. */
    byte[] post(String path, String rawQuery, Body body, Caller caller) throws Exception {
        Query query = Query.parse(rawQuery);
        Route route = Route.of(path, query);
        try {
            return registry.isPresent()
                    ? registry.get()
                            .render(
                                    home,
                                    sight -> posts.answer(
                                                    route,
                                                    query,
                                                    body,
                                                    caller,
                                                    Optional.of(new SchemaCheck(sight, clockMs)))
                                            .toBytes())
                    : posts.answer(route, query, body, caller, Optional.empty()).toBytes();
        } catch (RefusedLoginException e) {
            checkLogin();
            throw e;
        } finally {
            shared.clear();
        }
    }
}
