package io.ottla.broker.console;

import io.ottla.broker.console.access.AccessPages;
import io.ottla.broker.console.access.OwnAuthorizer;
import io.ottla.broker.console.action.Actions;
import io.ottla.broker.console.action.BinList;
import io.ottla.broker.console.action.Declarations;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.history.HistoryPages;
import io.ottla.broker.console.history.Recorder;
import io.ottla.broker.console.history.TrafficPages;
import io.ottla.broker.console.request.Body;
import io.ottla.broker.console.request.Caller;
import io.ottla.broker.console.request.Fields;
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
import io.ottla.broker.peer.client.SpareConnections;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.hot.HotFinder;
import io.ottla.broker.status.hot.HotJson;
import io.ottla.broker.status.hot.HotReport;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.team.Teams;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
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

    private static final int LEADER_TIMEOUT_MS = 2_000;

    private static final int HOT_KEY_LENGTH_MAX = 256;

    private static final Set<String> WITHOUT_PARAMETERS =
            Set.of("now", "cluster", "traffic", "teams", "topics/NAME", "topics/NAME/count", "groups/NAME");

    private final ClusterClient.Home home;
    private final LongSupplier clockMs;
    private final Findings.Source findings;
    private final OwnQueues queues;
    private final Optional<OwnRegistry> registry;
    private final Optional<MirrorLags> mirrors;
    private final OwnAuthorizer authorizer;
    private final Supplier<Declarations> declarations;
    private final Supplier<Teams> teams;
    private final Metrics metrics;
    private final Recorder history;
    private final Writes writes;
    private final Copies copies;
    private final Copies.Copy copy;
    private final Watch watch;
    private final StartPage startPage;
    private final SharedAnswers shared;
    private final SpareConnections connectionsOfSends;

    /**
     * Keeps the page about the cluster. It is kept for longer than others, because rendering it asks the controller.
     */
    private final SharedAnswers clusterPage;

    /** Virtual threads are not preempted. If all of a user's turns computed at once, other users' would wait for them. */
    private final Semaphore core = new Semaphore(1, true);

    /** For the same reason, limits the pages that read and sort all ACLs, users, quotas or settings. */
    private final Semaphore asking = new Semaphore(4, true);

    /** @param threads runs the {@link Watch}, which looks at the cluster each second while the console is in use */
    Api(ClusterClient.Home user, OwnFacts own, Writes writes, Executor threads, LongSupplier clockMs, Copies copies) {
        this.home = user.knowing(own.authorizer().knownRights(user, clockMs));
        this.findings = own.findings();
        this.queues = own.queues();
        this.registry = own.registry();
        this.mirrors = own.mirrors();
        this.authorizer = own.authorizer();
        this.declarations = own.declarations();
        this.teams = own.teams();
        this.metrics = own.metrics();
        this.history = own.history();
        this.writes = writes;
        this.connectionsOfSends = new SpareConnections(threads);
        this.clockMs = clockMs;
        this.copies = copies;
        this.copy = copies.newCopy(this::forgetSurvey);
        this.startPage = new StartPage(home, findings, this::mayRead, copy::isCut, threads, clockMs);
        this.watch = new Watch(home, own.metrics(), threads, clockMs, copy);
        this.shared = new SharedAnswers(clockMs, SharedAnswers.UNTIL_NEXT_REQUEST_MS);
        this.clusterPage = new SharedAnswers(clockMs, SharedAnswers.KEPT_MS_MAX);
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
            case "topics" -> computed(watch.view(), address, view -> Pages.topics(view, query, findings::isTiered));
            case "topics/NAME" -> topicPage(address, name, schemas);
            case "topics/NAME/settings" -> settings(address, Configured.topic(name), query);
            case "topics/NAME/count" ->
                shared.get(address, () -> asClient(LEADER_TIMEOUT_MS, client -> RecordCounts.of(client, name)));
            case "topics/NAME/users" ->
                asked(address, client -> new AccessPages(client, authorizer).ofTopic(name, query));
            case "topics/NAME/messages" -> messages(address, name, query, schemas);
            case "topics/NAME/search" -> search(name, query, schemas);
            case "topics/NAME/letters" -> letters(name, query);
            case "topics/NAME/encodings" ->
                alone(() -> encodings(name, schemas)).toBytes();
            case "topics/NAME/hot" ->
                sampled(client -> hot(schemas, new HotFinder(client).inTopic(Fetches.topic(client, name))));
            case "hot" -> sampled(client -> hot(schemas, new HotFinder(client).inCluster(Topics.all(client))));
            case "bin" -> asked(address, client -> new BinList(client).page(query));
            case "groups" -> computed(watch.view(), address, view -> Pages.groups(view, query));
            case "groups/NAME" -> groupPage(address, name);
            case "groups/NAME/settings" -> settings(address, Configured.group(name), query);
            case "brokers/NAME/settings" -> {
                // They tell of paths and users, and the console needs them only to change them.
                writes.require(Writes.ALL);
                yield settings(address, Configured.broker(name), query);
            }
            case "subjects" ->
                shared.get(address, () -> alone(() -> subjects(schemas).subjects(query)));
            case "subjects/NAME" ->
                shared.get(address, () -> alone(() -> subjects(schemas).subject(name, query)));
            case "subjects/NAME/schema" ->
                alone(() -> subjects(schemas).schema(name, query)).toBytes();
            case "acls" -> asked(address, client -> new AccessPages(client, authorizer).acls(query));
            case "quotas" -> asked(address, client -> new AccessPages(client, authorizer).quotas(query));
            case "users" -> asked(address, client -> new AccessPages(client, authorizer).users(query));
            case "users/NAME" -> asked(address, client -> new AccessPages(client, authorizer).user(name, query));
            case "teams" ->
                asked(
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
        return alone(() -> authorizer.rightsOf(home, query, clockMs.getAsLong()))
                .put("hasTraffic", history.hasTraffic())
                .put("hasTeams", !teams.get().all().isEmpty());
    }

    private HistoryPages history(Query query) throws Refusal {
        return new HistoryPages(history, authorizer.of(home, clockMs), query);
    }

    private TrafficPages traffic() throws Refusal {
        return new TrafficPages(history, home.session().principal(), authorizer.of(home, clockMs));
    }

    private byte[] topicPage(String address, String name, Optional<SchemaSight> schemas) throws Exception {
        View view = watch.viewWith(name);
        checkSight(view.snapshot().topics().containsKey(name), client -> Fetches.topic(client, name));
        // A mirror's lag changes while the snapshot stays the same.
        return showsMirror(view, name)
                ? view.pages().get(address, () -> withMirror(topic(view, name, schemas), view, name))
                : seen(view, address, seen -> topic(seen, name, schemas));
    }

    private byte[] groupPage(String address, String name) throws Exception {
        View view = watch.view();
        checkSight(view.snapshot().groups().containsKey(name), client -> Inquiries.checkGroup(client, name));
        if (copy.isCut() && !view.snapshot().groups().containsKey(name)) {
            return asked(address, client -> group(new LoneGroup(client, copies).within(view, name), name));
        }
        return seen(view, address, seen -> group(seen, name));
    }

    private byte[] messages(String address, String topic, Query query, Optional<SchemaSight> schemas) throws Exception {
        MessageWindow window = MessageWindow.of(query);
        Work reading = client -> new MessageReader(client, topic, window, () -> decoder(schemas)).read();
        return shared.get(address, () -> asClient(reading));
    }

    private byte[] search(String topic, Query query, Optional<SchemaSight> schemas) throws Exception {
        MessageWindow window = MessageWindow.of(query);
        Remainder next = Remainder.parse(query.text("next"));
        Counter produces = metrics.counter(MetricName.of("requests_total", "api", "Produce"));
        return asClient(client ->
                        new TopicSearch(client, topic, window, () -> decoder(schemas)).step(next, produces::sum))
                .toBytes();
    }

    private byte[] letters(String topic, Query query) throws Exception {
        return asClient(client -> new LetterPages(client, topic).errors(query)).toBytes();
    }

    private byte[] sampled(Work work) throws Exception {
        return asClient(HotFinder.ANSWER_TIMEOUT_MS, work).toBytes();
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
            return seen(
                    view, address, seen -> Pages.cluster(seen).putNull("moves").putNull("controllers"));
        }
        return clusterPage.get(address, () -> {
            try (ClusterClient client = new ClusterClient(home, CONTROLLER_TIMEOUT_MS)) {
                return Inquiries.addTo(Pages.cluster(view), client).put("movesTime", clockMs.getAsLong());
            }
        });
    }

    private byte[] settings(String address, Configured owner, Query query) throws Exception {
        return asked(address, query.flag("changeable") ? owner::changeable : owner::changed);
    }

    private JsonObject topic(View view, String name, Optional<SchemaSight> schemas) throws IOException, Refusal {
        JsonObject page = alone(() -> Pages.topic(view, name));
        if (schemas.isPresent()) {
            page.putTexts("subjects", subjects(schemas).ofTopic(name));
        }
        if (!findings.isTiered(name)) {
            return page;
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            return findings.tiers().orElseThrow().addTo(page, view.snapshot(), name, client);
        }
    }

    private boolean showsMirror(View view, String topic) {
        return mirrors.isPresent()
                && view.snapshot().sight().hasCluster()
                && mirrors.get().has(topic);
    }

    private JsonObject withMirror(JsonObject page, View view, String name) throws IOException {
        Map<Integer, Integer> leaders = new HashMap<>();
        for (Snapshot.Partition partition : view.snapshot().topics().get(name).partitions()) {
            if (partition.leader() >= 0 && !view.snapshot().unreachable().containsKey(partition.leader())) {
                leaders.put(partition.index(), partition.leader());
            }
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            Topics.none(client);
            mirrors.orElseThrow().describe(name, leaders, client).ifPresent(json -> page.put("mirror", json));
        }
        return page;
    }

    private JsonObject group(View view, String name) throws IOException, Refusal {
        JsonObject page = Pages.group(view, name);
        Snapshot.Group group = view.snapshot().groups().get(name);
        if (!group.isShare()) {
            return page;
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            JsonObject deliveries = Deliveries.of(view.snapshot(), group, client, queues.read());
            return page.put(
                    "deliveries", Deliveries.withHoldUps(deliveries, group, queues.holdUpsOf(name), this::mayRead));
        }
    }

    /** False also if the broker does not answer: a page then lacks only a key. */
    private boolean mayRead(String topic) {
        if (findings.isDiskHanging().getAsBoolean()) {
            return false;
        }
        try (ClusterClient client = new ClusterClient(home, LEADER_TIMEOUT_MS)) {
            return Topics.withRights(client, List.of(topic)).topics().stream().anyMatch(Topics::mayRead);
        } catch (IOException silent) {
            return false;
        }
    }

    @FunctionalInterface
    private interface Check {
        void with(ClusterClient client) throws IOException, Refusal;
    }

    /**
     * Finds out why a user does not see a topic or group. The broker may refuse to tell if it exists.
     *
     * @throws Refusal with Kafka's reason, if the user lacks a right
     */
    private void checkSight(boolean isSeen, Check check) throws IOException, Refusal {
        if (!isSeen && home.visitor().isPresent()) {
            try (ClusterClient client = new ClusterClient(home)) {
                check.with(client);
            }
        }
    }

    /** Waits until the pages may have changed. */
    void awaitNext() throws Refusal, InterruptedException {
        watch.awaitNextUnless(findings.isDiskHanging());
    }

    @FunctionalInterface
    private interface Rendering {
        JsonObject of(View view) throws IOException, Refusal;
    }

    /** Returns a page that shows only the view's {@link Snapshot}. It is rendered once for each snapshot. */
    private static byte[] seen(View view, String address, Rendering rendering) throws Exception {
        return view.snapshotPages().get(address, () -> rendering.of(view));
    }

    private byte[] computed(View view, String address, Rendering rendering) throws Exception {
        return seen(view, address, seen -> alone(() -> rendering.of(seen)));
    }

    @FunctionalInterface
    private interface Computation {
        JsonObject run() throws IOException, Refusal;
    }

    /** Renders a page that asks no broker, and so never gives up its thread. */
    private JsonObject alone(Computation page) throws IOException, Refusal {
        core.acquireUninterruptibly();
        try {
            return page.run();
        } finally {
            core.release();
        }
    }

    /** Answers by asking the brokers, unless an answer to the same request is still kept. */
    private byte[] asked(String address, Work work) throws Exception {
        return shared.get(address, () -> {
            asking.acquire();
            try {
                return asClient(work);
            } finally {
                asking.release();
            }
        });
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
                                    sight -> change(
                                            route, query, body, caller, Optional.of(new SchemaCheck(sight, clockMs))))
                    : change(route, query, body, caller, Optional.empty());
        } catch (RefusedLoginException e) {
            checkLogin();
            throw e;
        } finally {
            shared.clear();
        }
    }

    private byte[] change(Route route, Query query, Body body, Caller caller, Optional<SchemaCheck> schemas)
            throws IOException, Refusal, InterruptedException {
        if (route.kind().equals("topics/NAME/messages")) {
            try (ClusterClient client = new ClusterClient(home, connectionsOfSends)) {
                MessageSender sender = new MessageSender(client, query, schemas);
                return actions(client)
                        .send(route, caller, () -> sender.send(route.name(), body, clockMs.getAsLong()))
                        .toBytes();
            }
        }
        if (route.kind().equals("topics/NAME/replay")) {
            writes.require(Writes.MESSAGES);
            Fields wish = Fields.of(body);
            return asClient(client -> new LetterPages(client, route.name())
                            .post(
                                    wish,
                                    query.flag("apply"),
                                    sending -> actions(client).send(route, caller, sending)))
                    .toBytes();
        }
        return asClient(client -> act(client, route, query, body, caller)).toBytes();
    }

    private Actions actions(ClusterClient client) {
        return new Actions(client, writes, registry, authorizer.policy(), declarations);
    }

    private JsonObject act(ClusterClient client, Route route, Query query, Body body, Caller caller)
            throws IOException, Refusal {
        Actions actions = actions(client);
        if (!query.flag("apply")) {
            return actions.preview(route, body);
        }
        JsonObject done = actions.apply(route, body, caller);
        watch.hurry();
        startPage.forget();
        return done;
    }

    @FunctionalInterface
    private interface Work {
        JsonObject with(ClusterClient client) throws IOException, Refusal, InterruptedException;
    }

    private JsonObject asClient(Work work) throws IOException, Refusal, InterruptedException {
        return asClient(ClusterClient.ANSWER_TIMEOUT_MS, work);
    }

    private JsonObject asClient(int answerTimeoutMs, Work work) throws IOException, Refusal, InterruptedException {
        try (ClusterClient client = new ClusterClient(home, answerTimeoutMs)) {
            return work.with(client);
        }
    }
}
