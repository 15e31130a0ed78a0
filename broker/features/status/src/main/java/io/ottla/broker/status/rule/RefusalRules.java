package io.ottla.broker.status.rule;

import static io.ottla.broker.text.Words.some;

import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Client;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.refusal.Tally;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.ResourceKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Words the refusals of all brokers, and of the active controller. Each client gets one finding for each cause, up to a few clients a cause. */
final class RefusalRules {
    static final int CLIENTS_MAX = 3;

    private RefusalRules() {}

    /** The refusals of one client for one cause, at all nodes. {@code role} is the word for these nodes. */
    private record Refused(Tally newest, long count, String role, Set<Integer> nodes, Set<String> resources) {
        static Refused of(String role, int nodeId, Tally tally) {
            return new Refused(
                    tally,
                    tally.count(),
                    role,
                    Set.of(nodeId),
                    tally.latest()
                            .resource()
                            .map(named -> Set.of(named.describe()))
                            .orElse(Set.of()));
        }

        Refused plus(Refused other) {
            return new Refused(
                    newest.ageMs() <= other.newest.ageMs() ? newest : other.newest,
                    count + other.count,
                    role.equals(other.role) ? role : "node",
                    union(nodes, other.nodes),
                    union(resources, other.resources));
        }

        private static <T> Set<T> union(Set<T> some, Set<T> others) {
            Set<T> all = new TreeSet<>(some);
            all.addAll(others);
            return all;
        }
    }

    static List<Finding> apply(ClusterState state) {
        Map<Cause, Map<String, Refused>> byCause = new EnumMap<>(Cause.class);
        Map<Integer, List<Tally>> byNode = new LinkedHashMap<>();
        state.brokers().forEach(broker -> byNode.put(broker.id(), broker.refusals()));
        state.quorum().ifPresent(quorum -> byNode.putIfAbsent(quorum.activeId(), state.refusalsOfController()));
        byNode.forEach((id, tallies) -> {
            String role = state.broker(id).isPresent() ? "broker" : "controller";
            for (Tally tally : tallies) {
                byCause.computeIfAbsent(tally.latest().cause(), any -> new LinkedHashMap<>())
                        .merge(tally.client().describe(), Refused.of(role, id, tally), Refused::plus);
            }
        });
        List<Finding> findings = new ArrayList<>();
        for (Map<String, Refused> clients : byCause.values()) {
            List<Refused> shown = clients.values().stream()
                    .sorted(Comparator.comparingLong(Refused::count)
                            .reversed()
                            .thenComparingLong(refused -> refused.newest().ageMs()))
                    .limit(CLIENTS_MAX)
                    .toList();
            for (int i = 0; i < shown.size(); i++) {
                findings.add(finding(shown.get(i), i == shown.size() - 1 ? clients.size() - shown.size() : 0));
            }
        }
        return findings;
    }

    private static Finding finding(Refused refused, int unnamedClients) {
        Refusal refusal = refused.newest().latest();
        Client client = refused.newest().client();
        boolean isFailure = refusal.cause() == Cause.BROKER_FAILED;
        String whom = Character.toUpperCase(client.describe().charAt(0))
                + client.describe().substring(1);
        String sentence = isFailure
                ? some(refused.count(), "request") + " failed inside " + Words.numbered(refused.role(), refused.nodes())
                : whom + " is refused: " + refusal.cause().reason();
        String others = unnamedClients == 0
                ? ""
                : " This also happens to " + some(unnamedClients, "other client") + " or more; --json lists them.";
        Finding finding = Finding.of(
                        isFailure ? Kind.REQUEST_FAILED : Kind.CLIENT_REFUSED, subjectOf(refused), sentence)
                .because((isFailure ? whom + " has got no result. " : "") + facts(refused) + others);
        return refusal.cause() == Cause.ACL_MISSING
                ? Grants.advise(finding, client, refusal)
                : finding.remedy(refusal.cause().remedyFor(client));
    }

    private static String facts(Refused refused) {
        Tally newest = refused.newest();
        Client client = newest.client();
        String detail = newest.latest().detail();
        return newest.latest()
                        .resource()
                        .map(named -> "This concerns "
                                + Words.firstOf(
                                        named.describe(), refused.resources().size()) + ". ")
                        .orElse("")
                + "It happened " + some(refused.count(), "time") + " on "
                + Words.numbered(refused.role(), refused.nodes())
                + ". The last time was " + Words.span(newest.ageMs()) + " ago"
                + (client.listener().isEmpty() ? "" : ", on listener " + client.listener()) + "."
                + (client.software().isEmpty() ? "" : " The client's library is " + client.software() + ".")
                + (detail.isEmpty() ? "" : " The broker says: " + detail + (detail.endsWith(".") ? "" : "."));
    }

    private static Subject subjectOf(Refused refused) {
        Optional<Refusal.Resource> resource = refused.newest().latest().resource();
        return new Subject(
                refused.nodes().iterator().next(),
                nameOf(resource, ResourceKind.TOPIC),
                nameOf(resource, ResourceKind.GROUP));
    }

    private static String nameOf(Optional<Refusal.Resource> resource, ResourceKind kind) {
        return resource.filter(named -> named.kind() == kind)
                .map(Refusal.Resource::name)
                .orElse(null);
    }
}
