package io.ottla.broker.mirror.keep;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.peer.client.Reply;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreateAclsResponse;
import io.ottla.wire.message.DescribeAclsRequest;
import io.ottla.wire.message.DescribeAclsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Copies the source's ACLs for groups, for transactional ids, and for the topics of mirrors. It adds, and never removes. */
final class AclCopies {
    private static final byte ANY = 1;
    private static final int ACLS_OF_REQUEST_MAX = 1_000;

    private AclCopies() {}

    /** Copies the ACLs that the present mirrors lack, if the user has chosen that. */
    static void refresh(Round round) {
        if (areChosen(round)) {
            tryCopy(round, round.followedTopics());
        }
    }

    static boolean areChosen(Round round) {
        return round.choice.acls() && round.choice.topics().isPresent();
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
        Set<CreateAclsRequest.AclCreation> missing = new LinkedHashSet<>(ofSource(round.source, topics));
        missing.removeAll(Set.copyOf(all(round.own, "here")));
        for (var some : Parts.ofAtMost(ACLS_OF_REQUEST_MAX, List.copyOf(missing))) {
            var answer = round.own.askOnce(
                    BrokerCalls.ANY, new CreateAclsRequest().creations(some), CreateAclsResponse.class);
            for (var result : answer.results()) {
                Reply.of(result.errorCode(), result.errorMessage())
                        .orThrow(reply -> "cannot create ACLs: " + reply.reason());
            }
        }
    }

    static List<CreateAclsRequest.AclCreation> ofSource(BrokerCalls source, Collection<String> topics)
            throws IOException {
        return concerning(all(source, "at the source"), topics);
    }

    /** Rights on the source's cluster and tokens stay there. */
    static List<CreateAclsRequest.AclCreation> concerning(
            List<CreateAclsRequest.AclCreation> all, Collection<String> topics) {
        NavigableSet<String> sorted = new TreeSet<>(topics);
        return all.stream()
                .filter(acl -> acl.resourceType() == ResourceKind.GROUP.code()
                        || acl.resourceType() == ResourceKind.TRANSACTIONAL_ID.code()
                        || (acl.resourceType() == ResourceKind.TOPIC.code() && concerns(acl, sorted)))
                .toList();
    }

    private static boolean concerns(CreateAclsRequest.AclCreation acl, NavigableSet<String> topics) {
        String name = acl.resourceName();
        return acl.resourcePatternType() == Acl.PREFIXED
                ? Optional.ofNullable(topics.ceiling(name))
                        .filter(first -> first.startsWith(name))
                        .isPresent()
                : name.equals(Acl.WILDCARD) || topics.contains(name);
    }

    static List<CreateAclsRequest.AclCreation> all(BrokerCalls brokers, String where) throws IOException {
        return read(brokers).orThrow(reply -> "cannot read the ACLs " + where + ": " + reply.reason());
    }

    /** Like {@link #read}, for a cluster that may lack the request. Some services close the connection then. */
    static Reply<List<CreateAclsRequest.AclCreation>> tryRead(BrokerCalls brokers) {
        try {
            return read(brokers);
        } catch (IOException e) {
            return new Reply<>(List.of(), ErrorCode.UNKNOWN_SERVER_ERROR, e.getMessage());
        }
    }

    private static Reply<List<CreateAclsRequest.AclCreation>> read(BrokerCalls brokers) throws IOException {
        var request = new DescribeAclsRequest()
                .resourceTypeFilter(ANY)
                .resourceNameFilter(null)
                .patternTypeFilter(ANY)
                .principalFilter(null)
                .hostFilter(null)
                .operation(ANY)
                .permissionType(ANY);
        var answer = brokers.ask(BrokerCalls.ANY, request, DescribeAclsResponse.class);
        List<CreateAclsRequest.AclCreation> acls = new ArrayList<>();
        for (var resource : answer.resources()) {
            resource.acls()
                    .forEach(acl -> acls.add(new CreateAclsRequest.AclCreation()
                            .resourceType(resource.resourceType())
                            .resourceName(resource.resourceName())
                            .resourcePatternType(resource.patternType())
                            .principal(acl.principal())
                            .host(acl.host())
                            .operation(acl.operation())
                            .permissionType(acl.permissionType())));
        }
        return Reply.of(acls, answer.errorCode(), answer.errorMessage());
    }
}
