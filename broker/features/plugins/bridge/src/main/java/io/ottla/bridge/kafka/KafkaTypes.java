package io.ottla.bridge.kafka;

import io.ottla.bridge.Identity;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.AclFilter;
import io.ottla.controller.decide.ApiError;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Converts between Ottla's values and Kafka's. */
final class KafkaTypes {
    private KafkaTypes() {}

    static ApiError error(Throwable thrown) {
        var error = org.apache.kafka.common.requests.ApiError.fromThrowable(thrown);
        return new ApiError(ErrorCode.forCode(error.error().code()), error.message());
    }

    static ApiException exception(ApiError error) {
        return Errors.forCode(error.code().code()).exception(error.message());
    }

    static KafkaPrincipal principal(Identity identity) {
        return identity.built()
                .map(KafkaPrincipal.class::cast)
                .orElseGet(() -> new KafkaPrincipal(identity.type(), identity.name(), identity.byToken()));
    }

    static Identity identity(KafkaPrincipal principal) {
        return new Identity(
                principal.getPrincipalType(),
                principal.getName(),
                principal.tokenAuthenticated(),
                Optional.of(principal));
    }

    static AclBinding binding(Acl own) {
        return new AclBinding(
                new ResourcePattern(
                        ResourceType.fromCode(own.resourceType()),
                        own.resourceName(),
                        PatternType.fromCode(own.patternType())),
                new AccessControlEntry(
                        own.principal(),
                        own.host(),
                        AclOperation.fromCode(own.operation()),
                        AclPermissionType.fromCode(own.permissionType())));
    }

    static Acl acl(AclBinding foreign) {
        ResourcePattern pattern = foreign.pattern();
        AccessControlEntry entry = foreign.entry();
        return new Acl(
                pattern.resourceType().code(),
                pattern.name(),
                pattern.patternType().code(),
                entry.principal(),
                entry.host(),
                entry.operation().code(),
                entry.permissionType().code());
    }

    static AclBindingFilter bindingFilter(AclFilter own) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(own.resourceType()),
                        own.resourceName(),
                        PatternType.fromCode(own.patternType())),
                new AccessControlEntryFilter(
                        own.principal(),
                        own.host(),
                        AclOperation.fromCode(own.operation()),
                        AclPermissionType.fromCode(own.permissionType())));
    }

    static AclFilter filter(AclBindingFilter foreign) {
        ResourcePatternFilter pattern = foreign.patternFilter();
        AccessControlEntryFilter entry = foreign.entryFilter();
        return new AclFilter(
                pattern.resourceType().code(),
                pattern.name(),
                pattern.patternType().code(),
                entry.principal(),
                entry.host(),
                entry.operation().code(),
                entry.permissionType().code());
    }
}
