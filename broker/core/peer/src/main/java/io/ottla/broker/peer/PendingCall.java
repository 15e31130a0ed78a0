package io.ottla.broker.peer;

import io.ottla.wire.api.VersionRange;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * A call to another node whose outcome is not known yet. Immutable.
 *
 * @param correlation the correlation id in the header of the request
 * @param bytes the size of the request in the highest version. {@link CallQueue} limits the sum of these sizes
 * @param then gets the outcome
 */
record PendingCall<R>(int correlation, PeerCall<R> call, int bytes, long deadlineMs, Consumer<Outcome<R>> then) {

    /** An outcome that is still to be reported to the caller. */
    record Finished<R>(PendingCall<R> call, Outcome<R> outcome) {
        void tell() {
            call.then().accept(outcome);
        }
    }

    /** The versions of the request that both nodes know; may be empty. */
    VersionRange commonVersions(VersionRange known) {
        return call.versions().intersect(known);
    }

    ByteBuffer frame(String clientId, int version) {
        RequestHeader header = new RequestHeader()
                .requestApiKey(call.api().id())
                .requestApiVersion((short) version)
                .correlationId(correlation)
                .clientId(clientId);
        int headerVersion = HeaderVersions.request(call.api(), version);
        return Encoder.frame(header, headerVersion, call.body().apply(version), version, Bytes::allocate)
                .bytes();
    }

    Finished<R> answered(WireReader body, int version, Runnable freeing) {
        return new Finished<>(this, new Outcome.Answered<>(call.reader().read(body, version), version, freeing));
    }

    Finished<R> refused(Refusal refusal) {
        return new Finished<>(this, new Outcome.Refused<>(refusal));
    }

    Finished<R> timedOut() {
        return new Finished<>(this, new Outcome.TimedOut<>());
    }

    Finished<R> disconnected(String why) {
        return new Finished<>(this, new Outcome.Disconnected<>(why));
    }

    Finished<R> closed() {
        return new Finished<>(this, new Outcome.Closed<>());
    }
}
