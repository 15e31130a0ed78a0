package io.ottla.bridge.kafka;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.access.AclStore;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateAcls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.Authorizer;

/** Passes one client's request about ACLs to an authorizer. */
record KafkaAcls(Authorizer authorizer, AuthorizableRequestContext context) implements AclStore {
    @Override
    public List<Optional<ApiError>> create(List<Acl> acls) {
        List<AclBinding> valid = acls.stream()
                .filter(acl -> CreateAcls.refusalOf(acl).isEmpty())
                .map(KafkaTypes::binding)
                .toList();
        var results = authorizer.createAcls(context, valid).iterator();
        List<Optional<ApiError>> outcomes = new ArrayList<>();
        for (Acl acl : acls) {
            outcomes.add(CreateAcls.refusalOf(acl)
                    .or(() -> await(results.next()).exception().map(KafkaTypes::error)));
        }
        return outcomes;
    }

    @Override
    public List<AclStore.Deletion> delete(List<AclFilter> filters) {
        return authorizer
                .deleteAcls(
                        context, filters.stream().map(KafkaTypes::bindingFilter).toList())
                .stream()
                .map(result -> deletion(await(result)))
                .toList();
    }

    private static AclStore.Deletion deletion(AclDeleteResult result) {
        Map<Acl, Optional<ApiError>> matches = new LinkedHashMap<>();
        for (var match : result.aclBindingDeleteResults()) {
            matches.put(KafkaTypes.acl(match.aclBinding()), match.exception().map(KafkaTypes::error));
        }
        return new AclStore.Deletion(result.exception().map(KafkaTypes::error), matches);
    }

    @Override
    public List<Acl> find(AclFilter filter) {
        List<Acl> found = new ArrayList<>();
        authorizer.acls(KafkaTypes.bindingFilter(filter)).forEach(binding -> found.add(KafkaTypes.acl(binding)));
        return found;
    }

    /** Unlike {@code join}, this wait ends when the call is interrupted at its time limit. */
    private static <T> T await(CompletionStage<T> result) {
        try {
            return result.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
