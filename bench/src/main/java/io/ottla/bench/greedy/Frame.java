package io.ottla.bench.greedy;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;

/** An encoded request with its size in front, which any number of clients can send. */
public record Frame(ApiKeys api, short version, ByteBuffer bytes) {

    public static Frame of(ApiMessage request, int version) {
        return of(
                ApiKeys.forId(request.apiKey()),
                (short) version,
                MessageUtil.toByteBufferAccessor(request, (short) version).buffer());
    }

    static Frame of(ApiKeys api, short version, ByteBuffer body) {
        var fields = new RequestHeaderData()
                .setRequestApiKey(api.id)
                .setRequestApiVersion(version)
                .setClientId("greedy");
        ByteBuffer header = MessageUtil.toByteBufferAccessor(fields, api.requestHeaderVersion(version))
                .buffer();
        int size = header.remaining() + body.remaining();
        return new Frame(
                api,
                version,
                ByteBuffer.allocateDirect(Integer.BYTES + size)
                        .putInt(size)
                        .put(header)
                        .put(body)
                        .flip());
    }
}
