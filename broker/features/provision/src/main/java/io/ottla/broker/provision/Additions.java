package io.ottla.broker.provision;

import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LastingException;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.NeededMechanisms;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.broker.provision.plan.Problem;
import io.ottla.broker.text.LogText;
import io.ottla.controller.access.Hosts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds what a starting broker's settings declare, and its cluster lacks. Several brokers may do so at once. One thread at a time makes the attempts. */
public final class Additions {
    private static final Logger LOG = LoggerFactory.getLogger(Additions.class);

    /** The place of a problem that concerns no single resource. */
    private static final String ALL = "the declared resources";

    /** The place of a problem with a topic that exists. A start changes no such topic, since that could delete records. */
    public static final String EXISTING = "the declared topics that exist already";

    private final List<Declared.Topic> topics;

    /** The parts that were never seen in the cluster. A retry leaves the others alone, or it would undo an operator's deletions. */
    private volatile Declared pending;

    private final NeededMechanisms mechanisms;

    public Additions(NeededMechanisms mechanisms, Declared declared) {
        this.mechanisms = mechanisms;
        this.pending = declared;
        this.topics = declared.topics();
    }

    /** Tells if a topic is declared, and has yet to be created. For any thread. */
    public boolean isPending(String topic) {
        return pending.topics().stream().anyMatch(each -> each.name().equals(topic));
    }

    /**
     * Makes one attempt. A resource with a problem does not hold up the others.
     *
     * @param isFatal chooses the problems with which nothing at all is added
     * @return empty if the broker sees all that is declared
     */
    public List<Problem> attempt(BrokerCalls brokers, Predicate<Problem> isFatal) {
        try {
            List<Problem> problems = add(brokers, isFatal);
            // A retry for a passing problem comes soon, and need not ask for all topics each time.
            if (problems.stream().noneMatch(Problem::mayPass)) {
                problems.addAll(ofExistingTopics(brokers));
            }
            return problems;
        } catch (IOException e) {
            return List.of(new Problem(ALL, e.getMessage(), !(e instanceof LastingException)));
        }
    }

    private List<Problem> ofExistingTopics(BrokerCalls brokers) {
        try {
            return new SettingSurvey(brokers)
                    .undeclaredOrigins(topics).stream()
                            .map(text -> new Problem(EXISTING, text, false))
                            .toList();
        } catch (IOException e) {
            return List.of(new Problem(EXISTING, e.getMessage(), !(e instanceof LastingException)));
        }
    }

    private List<Problem> add(BrokerCalls brokers, Predicate<Problem> isFatal) throws IOException {
        Plan plan = plan(brokers);
        Map<Change, Problem> refused = Steps.check(brokers, plan.changes());
        List<Problem> problems = new ArrayList<>(plan.errors());
        problems.addAll(refused.values());
        // A user whose quota is refused gets no password, or it could log in without a limit.
        Set<List<String>> incomplete =
                refused.keySet().stream().map(Change::owner).collect(Collectors.toSet());
        List<Change> possible = plan.changes().stream()
                .filter(change -> !refused.containsKey(change))
                .filter(change -> !(change instanceof Change.SetPassword && incomplete.contains(change.owner())))
                .toList();
        if (possible.isEmpty() || problems.stream().anyMatch(isFatal)) {
            return problems;
        }
        List<Change> made = new ArrayList<>();
        problems.addAll(Steps.makeAtStart(brokers, possible, change -> {
            made.add(change);
            LOG.info("As declared: {}", LogText.printable(change.text()));
        }));
        warnOfEarlyRanges(brokers, made);
        List<Change> rest = plan(brokers).changes();
        // Also beside lasting problems: during their long pause, an operator could delete what was never seen.
        if (problems.isEmpty() ? !rest.isEmpty() : rest.stream().anyMatch(made::contains)) {
            problems.add(new Problem(ALL, "the changes have yet to reach this broker", true));
        }
        return problems;
    }

    private static void warnOfEarlyRanges(BrokerCalls brokers, List<Change> made) throws IOException {
        boolean hasRange = made.stream()
                .anyMatch(change -> change instanceof Change.AddAcl addition
                        && Hosts.isRange(addition.acl().host()));
        if (hasRange && !Acls.allowsRanges(brokers)) {
            LOG.warn("A declared ACL has an address range, but metadata.version is below 4.4-IV1."
                    + " Nodes of Kafka before 4.4 ignore the range");
        }
    }

    private Plan plan(BrokerCalls brokers) throws IOException {
        Declared wanted = pending;
        var found = new Survey(brokers).toAdd(wanted);
        Plan plan = mechanisms.addTo(Plan.toAdd(wanted, found), found);
        pending = plan.unfinishedOf(wanted);
        return plan;
    }
}
