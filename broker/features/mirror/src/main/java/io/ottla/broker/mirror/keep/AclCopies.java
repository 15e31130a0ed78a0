package io.ottla.broker.mirror.keep;

import io.ottla.broker.config.OpenDoors;
import io.ottla.broker.mirror.transfer.stock.Exposure;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.peer.client.Acls;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.text.Names;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.LetterTopics;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Copies the source's ACLs for groups, for transactional ids, and for the topics of mirrors. It adds, and never removes. */
final class AclCopies {
    private AclCopies() {}

    /** Copies the ACLs that the present mirrors lack, if the user has chosen that. Ends with the last promotion. */
    static void refresh(Round round) {
        List<String> followed = round.followedTopics();
        if (areChosen(round) && !followed.isEmpty()) {
            tryCopy(round, followed);
        }
    }

    static boolean areChosen(Round round) {
        return round.choice.acls() && round.choice.topics().isPresent();
    }

    /**
     * Returns the topics whose mirrors would gain readers without the source's ACLs, and notes a problem for each. A
     * plug-in here may have its own rules, so only the built-in authorizer, or the lack of any, is checked.
     *
     * @param withAcls true if the mirrors get their ACLs. Dead letters also need those of their source
     */
    static Set<String> findExposed(Round round, Set<String> topics, boolean withAcls) throws IOException {
        var policy = AccessKeys.standardPolicy(round.view.brokerConfigs().given());
        boolean isOpen = OpenDoors.isOpenUnasked(round.view.brokerConfigs().given());
        Set<String> exposed = new TreeSet<>();
        if ((policy.isEmpty() && !isOpen)
                || topics.stream().noneMatch(name -> !withAcls || LetterTopics.includes(name))) {
            return exposed;
        }
        Reply<List<Acl>> there = aclsIfShown(round.source);
        String advice = isOpen
                ? "Set authorizer.class.name on the brokers here, to the empty value if you want no ACLs"
                : "Create such ACLs here, or add " + (withAcls ? "that topic" : "--acls") + " to 'ottla mirror start'";
        if (isOpen && !there.isOk() && there.error() != ErrorCode.SECURITY_DISABLED) {
            round.problem("the source's ACLs cannot be read (" + there.reason()
                    + "), and each client here could read its topics. " + advice);
            return new TreeSet<>(topics);
        }
        var exposure = new Exposure(
                there.value(),
                isOpen ? List.of() : all(round.own, "here"),
                isOpen || policy.get().allowWithoutAcl(),
                (name, same) -> withAcls && (topics.contains(name) || round.follows(name)));
        for (String name : topics) {
            exposure.of(name, name).ifPresent(sentence -> {
                exposed.add(name);
                round.problem(sentence + ". " + advice);
            });
        }
        return exposed;
    }

    /**
     * A source that lacks the request may close the connection, which looks like an outage. So a failure counts only if
     * the source responds to another request, and then fails again.
     */
    private static Reply<List<Acl>> aclsIfShown(BrokerCalls source) throws IOException {
        Reply<List<Acl>> first = HiddenNames.aclsOf(source);
        if (first.error() != ErrorCode.UNKNOWN_SERVER_ERROR) {
            return first;
        }
        var _ = Nodes.versions(source);
        return HiddenNames.aclsOf(source);
    }

    /** Returns false after an error, which it notes as a problem. */
    static boolean tryCopy(Round round, Collection<String> topics) {
        try {
            copy(round, topics);
            return true;
        } catch (IOException e) {
            round.problem(e.getMessage());
            return false;
        }
    }

    private static void copy(Round round, Collection<String> topics) throws IOException {
        Map<Boolean, List<Acl>> byValidity = missingHere(round, ofSource(round.source, topics)).stream()
                .collect(Collectors.partitioningBy(acl -> Hosts.isValid(acl.host())));
        // This cluster may refuse a denial, as for an address range. The grants that the denial limits must then wait.
        Map<Boolean, List<Acl>> byDenial = byValidity.get(true).stream()
                .collect(Collectors.partitioningBy(acl -> acl.permissionType() == Acl.DENY));
        check(Acls.create(round.own, byDenial.get(true)));
        check(Acls.create(round.own, byDenial.get(false)));
        // An older source has stored any host. Such an ACL matches no client, but closes its resource.
        check(Acls.createWithAnyHost(round.own, byValidity.get(false)));
    }

    /**
     * Notes a problem if this cluster would refuse an address range of these ACLs.
     *
     * @return warnings about the hosts that may mean something else here than at the source
     */
    static List<String> checkHosts(Round round, List<Acl> ofSource) throws IOException {
        Set<Acl> missing = missingHere(round, ofSource);
        List<Acl> ranges =
                missing.stream().filter(acl -> Hosts.isRange(acl.host())).toList();
        List<String> warnings = new ArrayList<>();
        // A plug-in may have its own forms of hosts, and store ranges at any metadata.version.
        if (AccessKeys.standardPolicy(round.view.brokerConfigs().given()).isPresent()) {
            Acls.refusalsOfHosts(round.own, ranges).values().stream()
                    .findFirst()
                    .ifPresent(round::problem);
            List<Acl> idle = missing.stream()
                    .filter(acl -> !Hosts.matchesAnyClient(acl.host()))
                    .toList();
            if (!idle.isEmpty()) {
                warnings.add("ACLs with these hosts allow and deny nothing here: " + hostsOf(idle)
                        + ". If the source's authorizer understands them, add ACLs with addresses or ranges here.");
            }
        }
        if (!ranges.isEmpty() && !Acls.allowsRanges(round.source)) {
            warnings.add("these address ranges in ACLs have no effect in Kafka before 4.4, but take effect here: "
                    + hostsOf(ranges) + ". At the source, remove the ACLs that you do not want.");
        }
        return warnings;
    }

    private static String hostsOf(List<Acl> acls) {
        return Names.shown(acls.stream()
                .map(acl -> "'" + acl.host() + "'")
                .distinct()
                .sorted()
                .toList());
    }

    private static Set<Acl> missingHere(Round round, List<Acl> wanted) throws IOException {
        Set<Acl> missing = new LinkedHashSet<>(wanted);
        missing.removeAll(Set.copyOf(all(round.own, "here")));
        return missing;
    }

    private static void check(List<Reply<Void>> replies) throws IOException {
        for (Reply<Void> created : replies) {
            created.orThrow(reply -> "cannot create ACLs: " + reply.reason());
        }
    }

    static List<Acl> ofSource(BrokerCalls source, Collection<String> topics) throws IOException {
        return concerning(all(source, "at the source"), topics);
    }

    /** Rights on the source's cluster and tokens stay there. */
    static List<Acl> concerning(List<Acl> all, Collection<String> topics) {
        NavigableSet<String> sorted = new TreeSet<>(topics);
        return all.stream()
                .filter(acl -> acl.resourceType() == ResourceKind.GROUP.code()
                        || acl.resourceType() == ResourceKind.TRANSACTIONAL_ID.code()
                        || (acl.resourceType() == ResourceKind.TOPIC.code() && concerns(acl, sorted)))
                .toList();
    }

    private static boolean concerns(Acl acl, NavigableSet<String> topics) {
        String name = acl.resourceName();
        return acl.patternType() == Acl.PREFIXED
                ? Optional.ofNullable(topics.ceiling(name))
                        .filter(first -> first.startsWith(name))
                        .isPresent()
                : name.equals(Acl.WILDCARD) || topics.contains(name);
    }

    private static List<Acl> all(BrokerCalls brokers, String where) throws IOException {
        return Acls.all(brokers).orThrow(reply -> "cannot read the ACLs " + where + ": " + reply.reason());
    }
}
