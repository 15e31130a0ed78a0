package io.ottla.broker.net.dispatch;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.ErrorSink;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import java.util.Optional;
import java.util.function.BiConsumer;

/** For tests of the dispatcher: passes FindCoordinator requests, versions 1 to 3, to a function of the test. */
final class EchoHandler implements ApiHandler<FindCoordinatorRequest, FindCoordinatorResponse> {
    private final BiConsumer<String, Responder<FindCoordinatorResponse>> behaviour;
    private final boolean hasErrorField;

    /**
     * @param hasErrorField whether responses have a field for errors
     * @param behaviour gets the key of each request, and answers it
     */
    EchoHandler(boolean hasErrorField, BiConsumer<String, Responder<FindCoordinatorResponse>> behaviour) {
        this.hasErrorField = hasErrorField;
        this.behaviour = behaviour;
    }

    @Override
    public ApiKey key() {
        return ApiKey.FIND_COORDINATOR;
    }

    @Override
    public Permit<FindCoordinatorRequest, FindCoordinatorResponse> permit(
            RequestContext context, FindCoordinatorRequest request) {
        return Permit.whole();
    }

    @Override
    public VersionRange versions() {
        return new VersionRange(1, 3);
    }

    @Override
    public FindCoordinatorRequest read(WireReader body, int version) {
        return FindCoordinatorRequest.read(body, version);
    }

    @Override
    public void handle(
            RequestContext context, FindCoordinatorRequest request, Responder<FindCoordinatorResponse> responder) {
        behaviour.accept(request.key(), responder);
    }

    @Override
    public Optional<FindCoordinatorResponse> failure(
            RequestContext context, FindCoordinatorRequest request, ErrorCode error) {
        return hasErrorField ? Optional.of(new FindCoordinatorResponse().errorCode(error.code())) : Optional.empty();
    }

    @Override
    public void countErrors(FindCoordinatorResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
    }
}
