package io.ottla.broker.net.dispatch;

import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.access.Ruling;
import io.ottla.wire.api.ApiKey;
import java.util.Optional;

/** An operation that the authorizer has refused, with the reason. */
public record Denial(Operation operation, ResourceKind kind, String name, Ruling ruling) {
    Refusal toRefusal(ApiKey api, boolean mayBeSecret) {
        return new Refusal(
                ruling == Ruling.ACL_DENIES ? Cause.ACL_DENIES : Cause.ACL_MISSING,
                Optional.of(new Refusal.Resource(kind, name, mayBeSecret)),
                operation + " is needed for " + api.apiName());
    }
}
