package io.ottla.bridge.kafka;

import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.access.Acl;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreateAcls;
import io.ottla.controller.decide.DeleteAcls;
import io.ottla.wire.io.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.authorizer.AclMutator;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Authorizer;

/** Connects a {@link ClusterMetadataAuthorizer} with the metadata log, which stores its ACLs. */
final class MetadataAcls implements AclMutator {
    private final ClusterMetadataAuthorizer authorizer;
    private final ActiveController controller;

    /** The ACLs that the authorizer has; null before the first ones. */
    private volatile Map<Acl, Uuid> known;

    private MetadataAcls(ClusterMetadataAuthorizer authorizer, ActiveController controller) {
        this.authorizer = authorizer;
        this.controller = controller;
    }

    static MetadataAcls attach(Authorizer authorizer, ActiveController controller) {
        MetadataAcls acls = new MetadataAcls((ClusterMetadataAuthorizer) authorizer, controller);
        acls.authorizer.setAclMutator(acls);
        return acls;
    }

    void follow(Map<Uuid, Acl> byId) {
        // An ACL that was deleted and made again keeps its former id. Kafka's authorizer refuses to hold it twice.
        Map<Acl, Uuid> acls = new HashMap<>();
        byId.forEach((id, acl) -> acls.put(acl, known == null ? id : known.getOrDefault(acl, id)));
        if (known == null) {
            Map<org.apache.kafka.common.Uuid, StandardAcl> all = new HashMap<>();
            acls.forEach((acl, id) -> all.put(foreign(id), foreign(acl)));
            authorizer.loadSnapshot(all);
            authorizer.completeInitialLoad();
        } else {
            // In this order, no step allows what both the old and the new ACLs refuse.
            for (byte permission : List.of(Acl.DENY, Acl.ALLOW)) {
                onlyIn(acls, known, permission).forEach(acl -> authorizer.addAcl(foreign(acls.get(acl)), foreign(acl)));
            }
            for (byte permission : List.of(Acl.ALLOW, Acl.DENY)) {
                onlyIn(known, acls, permission).forEach(acl -> authorizer.removeAcl(foreign(known.get(acl))));
            }
        }
        known = acls;
    }

    private static Stream<Acl> onlyIn(Map<Acl, Uuid> these, Map<Acl, Uuid> others, byte permission) {
        return these.keySet().stream().filter(acl -> acl.permissionType() == permission && !others.containsKey(acl));
    }

    private static org.apache.kafka.common.Uuid foreign(Uuid id) {
        return org.apache.kafka.common.Uuid.fromString(id.toString());
    }

    private static StandardAcl foreign(Acl acl) {
        return StandardAcl.fromAclBinding(KafkaTypes.binding(acl));
    }

    @Override
    public CompletableFuture<List<AclCreateResult>> createAcls(
            ControllerRequestContext context, List<AclBinding> bindings) {
        return submit(
                new CreateAcls(bindings.stream().map(KafkaTypes::acl).toList()),
                error -> error.map(KafkaTypes::exception)
                        .map(AclCreateResult::new)
                        .orElse(AclCreateResult.SUCCESS));
    }

    @Override
    public CompletableFuture<List<AclDeleteResult>> deleteAcls(
            ControllerRequestContext context, List<AclBindingFilter> filters) {
        return submit(
                new DeleteAcls(filters.stream().map(KafkaTypes::filter).toList()),
                removed -> new AclDeleteResult(removed.stream()
                        .map(KafkaTypes::binding)
                        .map(AclDeleteResult.AclBindingDeleteResult::new)
                        .toList()));
    }

    /** Waits for the reply. An unfinished future would run the authorizer's next steps on the controller's thread. */
    private <T, R> CompletableFuture<List<R>> submit(Command<List<T>> command, Function<T, R> result) {
        CompletableFuture<List<T>> reply = new CompletableFuture<>();
        controller.submit(command, new CommandReply<>() {
            @Override
            public void done(List<T> outcomes) {
                reply.complete(outcomes);
            }

            @Override
            public void refused(ApiError error) {
                reply.completeExceptionally(KafkaTypes.exception(error));
            }
        });
        try {
            return CompletableFuture.completedFuture(
                    reply.join().stream().map(result).toList());
        } catch (CompletionException refused) {
            return CompletableFuture.failedFuture(refused.getCause());
        }
    }
}
