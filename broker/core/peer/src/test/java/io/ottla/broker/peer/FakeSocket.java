package io.ottla.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiVersionsResponse;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongFunction;

/**
 * Drives a {@link PeerConnection} in virtual time and without a socket. Keeps the frames that the connection sends, and
 * counts how often it connects and closes.
 */
final class FakeSocket {
    static final PeerSettings.Times TIMES = new PeerSettings.Times(1_000, 500, 100, 1_000);

    final PeerConnection connection;
    final Queue<ByteBuffer> sent = new ArrayDeque<>();
    final List<Outcome<HeartbeatResponse>> outcomes = new ArrayList<>();
    long nowMs = 50_000;
    long deadlineMs;
    int connects;
    int closes;

    FakeSocket(PeerSettings settings) {
        this.connection = new PeerConnection(new PeerAddress("cluster", 2, "two", 9092), settings, new Random(1));
    }

    FakeSocket(PeerSettings.Limits limits) {
        this(new PeerSettings("node-1", limits, TIMES));
    }

    FakeSocket() {
        this(PeerSettings.Limits.DEFAULTS);
    }

    void step(LongFunction<PeerWork> event) {
        PeerWork work = event.apply(nowMs);
        sent.addAll(work.frames);
        closes += work.isOver ? 1 : 0;
        connects += work.connects ? 1 : 0;
        deadlineMs = work.deadlineMs;
        work.finished.forEach(PendingCall.Finished::tell);
    }

    /** Lets time pass, and calls {@link PeerConnection#tick} at each deadline that the connection has set. */
    void sleep(long durationMs) {
        long endMs = nowMs + durationMs;
        while (deadlineMs <= endMs) {
            nowMs = Math.max(nowMs, deadlineMs);
            step(connection::tick);
        }
        nowMs = endMs;
    }

    /** Sends a Heartbeat request for {@code group}. */
    void call(String group, int timeoutMs) {
        PeerCall<HeartbeatResponse> call = new PeerCall<>(
                ApiKey.HEARTBEAT,
                new VersionRange(1, 4),
                version -> new HeartbeatRequest().groupId(group).memberId("m"),
                HeartbeatResponse::read,
                timeoutMs);
        step(time -> connection.call(call, call.requestBytes(), outcomes::add, time));
    }

    void call(String group) {
        call(group, 60_000);
    }

    void open(int lowest, int highest) {
        step(connection::connected);
        greet(lowest, highest);
    }

    /** Answers the ApiVersions request: the peer knows Heartbeat from version {@code lowest} to {@code highest}. */
    void greet(int lowest, int highest) {
        RequestHeader header = takeHeader(ApiKey.API_VERSIONS);
        answer(header, versions(lowest, highest));
    }

    static ApiVersionsResponse versions(int lowest, int highest) {
        return new ApiVersionsResponse()
                .apiKeys(List.of(new ApiVersionsResponse.ApiVersion()
                        .apiKey(ApiKey.HEARTBEAT.id())
                        .minVersion((short) lowest)
                        .maxVersion((short) highest)));
    }

    /** Takes the next frame that was sent, and returns its header. */
    RequestHeader takeHeader(ApiKey api) {
        ByteBuffer frame = sent.remove();
        assertThat(frame.getInt()).isEqualTo(frame.remaining());
        int version = frame.getShort(frame.position() + 2);
        RequestHeader header = RequestHeader.read(new WireReader(frame), HeaderVersions.request(api, version));
        assertThat(header.requestApiKey()).isEqualTo(api.id());
        return header;
    }

    void answer(RequestHeader request, Message response) {
        receive(response(request, response));
    }

    static ByteBuffer response(RequestHeader request, Message response) {
        ApiKey api = ApiKey.find(request.requestApiKey());
        int version = request.requestApiVersion();
        ResponseHeader header = new ResponseHeader().correlationId(request.correlationId());
        return Encoder.frame(header, HeaderVersions.response(api, version), response, version, ByteBuffer::allocate)
                .bytes();
    }

    void receive(ByteBuffer bytes) {
        step(time -> connection.received(bytes, time));
    }

    /** Answers the next Heartbeat request. */
    void answerHeartbeat(int throttleTimeMs) {
        answer(takeHeader(ApiKey.HEARTBEAT), new HeartbeatResponse().throttleTimeMs(throttleTimeMs));
    }

    static Outcome<HeartbeatResponse> answered(int throttleTimeMs, int version) {
        return new Outcome.Answered<>(new HeartbeatResponse().throttleTimeMs(throttleTimeMs), version);
    }

    /** The cause of the last outcome, which must be a refusal. */
    Refusal lastRefusal() {
        assertThat(outcomes.getLast()).isInstanceOf(Outcome.Refused.class);
        return ((Outcome.Refused<HeartbeatResponse>) outcomes.getLast()).refusal();
    }
}
