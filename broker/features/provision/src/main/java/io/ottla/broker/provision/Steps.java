package io.ottla.broker.provision;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.peer.client.ScramCredentials.Password;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Change.Stage;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Edit;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.team.TeamLedger;
import io.ottla.storage.Invariant;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sends changes to a cluster, stage by stage. The changes of a stage share their requests. */
public final class Steps {
    /** The time that the controller gets. A client must wait longer for the answer. */
    static final int TIMEOUT_MS = 20_000;

    /** The errors of a cluster that still starts or is busy, and those of a race with another client. */
    private static final Set<ErrorCode> PASSING = EnumSet.of(
            ErrorCode.INVALID_REPLICATION_FACTOR,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
            ErrorCode.TOPIC_ALREADY_EXISTS,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);

    private enum Purpose {
        CHECK,
        REQUEST,
        START
    }

    private final BrokerCalls brokers;
    private final Purpose purpose;
    private final boolean validateOnly;

    private Steps(BrokerCalls brokers, Purpose purpose) {
        this.brokers = brokers;
        this.purpose = purpose;
        this.validateOnly = purpose == Purpose.CHECK;
    }

    /** Returns the changes that the cluster would refuse. The protocol has no such check for ACLs and passwords. */
    public static Map<Change, Problem> check(BrokerCalls brokers, List<Change> changes) throws IOException {
        Steps steps = new Steps(brokers, Purpose.CHECK);
        Map<Change, Problem> refused = new LinkedHashMap<>();
        for (List<Change> stage : byStage(changes)) {
            refused.putAll(steps.refusedOf(stage));
        }
        // The cluster has judged by the former limits.
        Predicate<Change> waitsForTeam = Plan.waitsForTeam(changes);
        refused.entrySet()
                .removeIf(each -> waitsForTeam.test(each.getKey())
                        && TeamLedger.isRefusal(each.getValue().text()));
        return refused;
    }

    /**
     * Makes the changes. Stops after a stage with refusals, and returns these, since later stages rely on earlier ones.
     *
     * @param made gets each change that has succeeded
     */
    public static List<Problem> make(BrokerCalls brokers, List<Change> changes, Consumer<Change> made)
            throws IOException {
        return new Steps(brokers, Purpose.REQUEST).makeAll(changes, made);
    }

    /** Like {@link #make}, but an ACL may have any host. Release 1.3.0 has started with such settings, so they stay valid. */
    static List<Problem> makeAtStart(BrokerCalls brokers, List<Change> changes, Consumer<Change> made)
            throws IOException {
        return new Steps(brokers, Purpose.START).makeAll(changes, made);
    }

    private List<Problem> makeAll(List<Change> changes, Consumer<Change> made) throws IOException {
        for (List<Change> stage : byStage(changes)) {
            Map<Change, Problem> refused = refusedOf(stage);
            stage.stream().filter(change -> !refused.containsKey(change)).forEach(made);
            if (!refused.isEmpty()) {
                return List.copyOf(refused.values());
            }
        }
        return List.of();
    }

    static boolean mayPass(ErrorCode error) {
        return PASSING.contains(error);
    }

    private static Collection<List<Change>> byStage(List<Change> changes) {
        Map<Stage, List<Change>> stages = new EnumMap<>(Stage.class);
        changes.forEach(change ->
                stages.computeIfAbsent(change.stage(), any -> new ArrayList<>()).add(change));
        return stages.values();
    }

    private Map<Change, Problem> refusedOf(List<Change> stage) throws IOException {
        List<Reply<Void>> replies = send(stage);
        Map<Change, Problem> refused = new LinkedHashMap<>();
        for (int index = 0; index < replies.size(); index++) {
            Change change = stage.get(index);
            Reply<Void> reply = replies.get(index);
            if (!reply.isOk()) {
                String text = "cannot " + change.text() + ": " + reply.reason();
                refused.put(change, new Problem(change.place(), text, mayPass(reply.error())));
            }
        }
        return refused;
    }

    /** Returns a reply for each change, in their order; none if they cannot be checked. */
    private List<Reply<Void>> send(List<Change> stage) throws IOException {
        return switch (stage.getFirst().stage()) {
            case SET_TEAM -> {
                var teams = as(Change.SetTeam.class, stage)
                        .map(Change.SetTeam::team)
                        .toList();
                yield Collections.nCopies(teams.size(), Configs.setTeams(brokers, teams, validateOnly));
            }
            case CREATE_TOPIC -> {
                var topics = as(Change.CreateTopic.class, stage)
                        .map(Change.CreateTopic::topic)
                        .toList();
                yield inOrder(stage, Change::name, Topics.createAll(brokers, topics, TIMEOUT_MS, validateOnly));
            }
            case CONFIGURE_TOPIC, CONFIGURE_GROUP ->
                configure(as(Change.Configure.class, stage).toList());
            case ADD_PARTITIONS -> {
                Map<String, Integer> counts = new LinkedHashMap<>();
                as(Change.AddPartitions.class, stage).forEach(change -> counts.put(change.name(), change.after()));
                yield inOrder(stage, Change::name, Topics.grow(brokers, counts, TIMEOUT_MS, validateOnly));
            }
            case ADD_DENIAL, ADD_GRANT -> {
                var acls =
                        as(Change.AddAcl.class, stage).map(Change.AddAcl::acl).toList();
                yield switch (purpose) {
                    case CHECK -> List.of();
                    case REQUEST -> Acls.create(brokers, acls);
                    case START -> Acls.createWithAnyHost(brokers, acls);
                };
            }
            case REMOVE_GRANT, REMOVE_DENIAL -> {
                var acls = as(Change.RemoveAcl.class, stage)
                        .map(Change.RemoveAcl::acl)
                        .toList();
                yield validateOnly ? List.of() : Acls.delete(brokers, acls);
            }
            case SET_QUOTAS -> {
                var quotas =
                        as(Change.SetQuotas.class, stage).map(Steps::quotasOf).toList();
                yield inOrder(quotas, Quotas.Change::entity, Quotas.change(brokers, quotas, validateOnly));
            }
            case SET_PASSWORD ->
                validateOnly
                        ? List.of()
                        : set(as(Change.SetPassword.class, stage).toList());
        };
    }

    /** A request may name a user only once, so each mechanism has its own. */
    private List<Reply<Void>> set(List<Change.SetPassword> changes) throws IOException {
        Invariant.check(
                changes.stream().noneMatch(each -> each.password().text().equals(Declared.User.UNREAD)),
                "a password was not read");
        Map<String, Reply<Void>> replies = new LinkedHashMap<>();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            List<Password> some = changes.stream()
                    .filter(each -> each.mechanisms().contains(mechanism))
                    .filter(each -> !replies.containsKey(each.name())
                            || replies.get(each.name()).isOk())
                    .map(each ->
                            new Password(each.name(), mechanism, each.password().text()))
                    .toList();
            replies.putAll(ScramCredentials.set(brokers, some));
        }
        return inOrder(changes, Change::name, replies);
    }

    private List<Reply<Void>> configure(List<Change.Configure> changes) throws IOException {
        Map<ConfigResource, List<AlterableConfig>> edits = new LinkedHashMap<>();
        for (Change.Configure change : changes) {
            edits.put(
                    change.resource(),
                    change.edits().stream().map(Steps::operationOf).toList());
        }
        return inOrder(changes, Change.Configure::resource, Configs.changeAll(brokers, edits, validateOnly));
    }

    private static AlterableConfig operationOf(Edit<String> edit) {
        Configs.Edit operation = edit.after().isPresent() ? Configs.Edit.SET : Configs.Edit.DELETE;
        return operation.of(edit.key(), edit.after().orElse(null));
    }

    private static Quotas.Change quotasOf(Change.SetQuotas change) {
        Map<String, Double> limits = new TreeMap<>();
        Set<String> removed = new TreeSet<>();
        for (Edit<Double> edit : change.edits()) {
            edit.after().ifPresentOrElse(limit -> limits.put(edit.key(), limit), () -> removed.add(edit.key()));
        }
        return new Quotas.Change(Quotas.ofUser(change.name()), limits, removed);
    }

    private static <C extends Change> Stream<C> as(Class<C> type, List<Change> stage) {
        return stage.stream().map(type::cast);
    }

    private static <T, K> List<Reply<Void>> inOrder(List<T> asked, Function<T, K> keyOf, Map<K, Reply<Void>> replies) {
        Reply<Void> missing = Reply.of(ErrorCode.UNKNOWN_SERVER_ERROR.code(), "the broker's response leaves it out");
        return asked.stream()
                .map(each -> replies.getOrDefault(keyOf.apply(each), missing))
                .toList();
    }
}
