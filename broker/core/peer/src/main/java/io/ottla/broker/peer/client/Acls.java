package io.ottla.broker.peer.client;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.Hosts;
import io.ottla.controller.decide.CreateAcls;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.wire.message.CreateAclsRequest;
import io.ottla.wire.message.CreateAclsRequest.AclCreation;
import io.ottla.wire.message.CreateAclsResponse;
import io.ottla.wire.message.DeleteAclsRequest;
import io.ottla.wire.message.DeleteAclsRequest.DeleteAclsFilter;
import io.ottla.wire.message.DeleteAclsResponse;
import io.ottla.wire.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.ottla.wire.message.DescribeAclsRequest;
import io.ottla.wire.message.DescribeAclsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Lists, creates and deletes ACLs. A cluster without an authorizer answers with SECURITY_DISABLED. */
public final class Acls {
    private static final int ACLS_OF_REQUEST_MAX = 1_000;

    private Acls() {}

    /** The list is empty after an error. */
    public static Reply<List<Acl>> all(BrokerCalls brokers) throws IOException {
        var request = new DescribeAclsRequest()
                .resourceTypeFilter(AclFilter.ANY)
                .resourceNameFilter(null)
                .patternTypeFilter(AclFilter.ANY)
                .principalFilter(null)
                .hostFilter(null)
                .operation(AclFilter.ANY)
                .permissionType(AclFilter.ANY);
        var answer = brokers.ask(BrokerCalls.ANY, request, DescribeAclsResponse.class);
        List<Acl> acls = new ArrayList<>();
        for (var resource : answer.resources()) {
            for (var acl : resource.acls()) {
                acls.add(new Acl(
                        resource.resourceType(),
                        resource.resourceName(),
                        resource.patternType(),
                        acl.principal(),
                        acl.host(),
                        acl.operation(),
                        acl.permissionType()));
            }
        }
        return Reply.of(acls, answer.errorCode(), answer.errorMessage());
    }

    /** Returns a reply for each ACL, in their order. An ACL that exists is no error. */
    public static List<Reply<Void>> create(BrokerCalls brokers, List<Acl> acls) throws IOException {
        return create(brokers, acls, UnaryOperator.identity());
    }

    /**
     * Like {@link #create}, but Ottla's controller also stores an invalid host, and a range at any {@code metadata.version}.
     * An ACL with an invalid host matches no client, and still closes a resource that is open without ACLs.
     */
    public static List<Reply<Void>> createWithAnyHost(BrokerCalls brokers, List<Acl> acls) throws IOException {
        return create(brokers, acls, UncheckedHostsField::addTo);
    }

    /** Tells if the cluster's {@code metadata.version} has address ranges. */
    public static boolean allowsRanges(BrokerCalls brokers) throws IOException {
        return Nodes.versions(brokers).finalizedFeatures().stream()
                .anyMatch(feature -> feature.name().equals(MetadataVersion.FEATURE)
                        && MetadataVersion.allowsAclsOfAddressRanges(feature.maxVersionLevel()));
    }

    /**
     * Foresees the ACLs that the controller would refuse for their hosts, each with the reason. The protocol has no such
     * check. A plug-in that stores ACLs by itself may accept them.
     */
    public static Map<Acl, String> refusalsOfHosts(BrokerCalls brokers, Collection<Acl> acls) throws IOException {
        boolean allowsRanges = acls.stream().noneMatch(acl -> Hosts.isRange(acl.host())) || allowsRanges(brokers);
        Map<Acl, String> reasons = new LinkedHashMap<>();
        for (Acl acl : acls) {
            CreateAcls.refusalOfHost(acl.host(), allowsRanges).ifPresent(error -> reasons.put(acl, error.message()));
        }
        return reasons;
    }

    private static List<Reply<Void>> create(
            BrokerCalls brokers, List<Acl> acls, UnaryOperator<CreateAclsRequest> marking) throws IOException {
        List<Reply<Void>> replies = new ArrayList<>();
        for (List<Acl> some : Parts.ofAtMost(ACLS_OF_REQUEST_MAX, acls)) {
            var request = new CreateAclsRequest()
                    .creations(some.stream().map(Acls::creation).toList());
            brokers.askOnce(BrokerCalls.ANY, marking.apply(request), CreateAclsResponse.class)
                    .results()
                    .forEach(each -> replies.add(Reply.of(each.errorCode(), each.errorMessage())));
        }
        return replies;
    }

    /** Deletes exactly these ACLs. Returns a reply for each, in their order. A missing ACL is no error. */
    public static List<Reply<Void>> delete(BrokerCalls brokers, List<Acl> acls) throws IOException {
        List<Reply<Void>> replies = new ArrayList<>();
        for (List<Acl> some : Parts.ofAtMost(ACLS_OF_REQUEST_MAX, acls)) {
            var request = new DeleteAclsRequest()
                    .filters(some.stream().map(Acls::filter).toList());
            brokers.askOnce(BrokerCalls.ANY, request, DeleteAclsResponse.class)
                    .filterResults()
                    .forEach(each -> replies.add(replyOf(each)));
        }
        return replies;
    }

    private static Reply<Void> replyOf(DeleteAclsFilterResult result) {
        return result.matchingAcls().stream()
                .map(each -> Reply.of(each.errorCode(), each.errorMessage()))
                .filter(reply -> !reply.isOk())
                .findFirst()
                .orElseGet(() -> Reply.of(result.errorCode(), result.errorMessage()));
    }

    private static AclCreation creation(Acl acl) {
        return new AclCreation()
                .resourceType(acl.resourceType())
                .resourceName(acl.resourceName())
                .resourcePatternType(acl.patternType())
                .principal(acl.principal())
                .host(acl.host())
                .operation(acl.operation())
                .permissionType(acl.permissionType());
    }

    private static DeleteAclsFilter filter(Acl acl) {
        return new DeleteAclsFilter()
                .resourceTypeFilter(acl.resourceType())
                .resourceNameFilter(acl.resourceName())
                .patternTypeFilter(acl.patternType())
                .principalFilter(acl.principal())
                .hostFilter(acl.host())
                .operation(acl.operation())
                .permissionType(acl.permissionType());
    }
}
