package io.ottla.broker.part;

import io.ottla.broker.api.discovery.AutoCreation;
import io.ottla.broker.api.discovery.OwnQuestion;
import io.ottla.broker.api.produce.ProduceHooks;
import io.ottla.broker.api.produce.ProduceInterceptor;
import io.ottla.broker.api.produce.RecordValidator;
import io.ottla.broker.coordinator.TopicCreator;
import io.ottla.broker.peer.PeerProbe;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import io.ottla.wire.api.ApiKey;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The places where the core calls a feature. Parts add to the hooks on the thread that starts the node. The core reads
 * the gatekeeper and the probe when it binds its listeners, and the other hooks when it makes its handlers.
 */
public final class Hooks {
    private Gatekeeper gatekeeper = Gatekeeper.NONE;
    private Optional<PeerProbe> raftProbe = Optional.empty();
    private Optional<RecordValidator> validator = Optional.empty();
    private final List<ProduceInterceptor> interceptors = new ArrayList<>();
    private final List<OwnQuestion> questions = new ArrayList<>();
    private final Map<String, Supplier<NewTopic>> plannedTopics = new HashMap<>();
    private final List<AutoCreation.Reservation> reservations = new ArrayList<>();
    private final Map<ApiKey, BooleanSupplier> offers = new EnumMap<>(ApiKey.class);
    private final List<Figures> figures = new ArrayList<>();

    public void guardClientsBy(Gatekeeper only) {
        gatekeeper = only;
    }

    public Gatekeeper gatekeeper() {
        return gatekeeper;
    }

    /** Counts the requests that this node sends as a member of the quorum. */
    public void countRaftRequestsBy(PeerProbe only) {
        raftProbe = Optional.of(only);
    }

    public Optional<PeerProbe> raftProbe() {
        return raftProbe;
    }

    public void validateRecordsBy(RecordValidator only) {
        validator = Optional.of(only);
    }

    public void interceptProduce(ProduceInterceptor interceptor) {
        interceptors.add(interceptor);
    }

    /** Returns the core's hooks of Produce, followed by those of the features. */
    public ProduceHooks addedTo(ProduceHooks builtIn) {
        return new ProduceHooks(
                Stream.concat(builtIn.interceptors().stream(), interceptors.stream())
                        .toList(),
                validator);
    }

    /** Answers a question in a tagged field of DescribeCluster. */
    public void answer(OwnQuestion question) {
        questions.add(question);
    }

    public List<OwnQuestion> questions() {
        return List.copyOf(questions);
    }

    /** Gives a topic its own layout and settings when a client's request creates it. The first plan for a name counts. */
    public void planTopic(String name, Supplier<NewTopic> plan) {
        plannedTopics.putIfAbsent(name, plan);
    }

    /** Keeps a client's request from creating topics that a part will create. */
    public void reserveTopics(AutoCreation.Reservation reservation) {
        reservations.add(reservation);
    }

    public AutoCreation autoCreation(TopicCreator creator, AutoCreation.Defaults defaults) {
        return new AutoCreation(creator, defaults, Map.copyOf(plannedTopics), List.copyOf(reservations));
    }

    /** Offers metrics to the parts that serve them. Those parts take the metrics in {@link BrokerPart#watch} or later. */
    public void show(Figures ofPart) {
        figures.add(ofPart);
    }

    public List<Figures> figures() {
        return List.copyOf(figures);
    }

    /** Lets ApiVersions list an API only while a condition holds. I/O loops test the condition. */
    public void offerOnlyIf(ApiKey api, BooleanSupplier condition) {
        offers.put(api, condition);
    }

    public boolean isOffered(ApiKey api) {
        BooleanSupplier condition = offers.get(api);
        return condition == null || condition.getAsBoolean();
    }
}
