package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.ResponseBody;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.EncodedMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ShareFetchResponse;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** A response message that is encoded in the version of its request. */
public record MessageResponse(ApiKey key, int version, int correlationId, ApiMessage message) implements ResponseBody {

    @Override
    public int size() {
        return message.size(version);
    }

    @Override
    public int prefixBytes() {
        return Integer.BYTES + new ResponseHeader().size(HeaderVersions.response(key, version));
    }

    @Override
    public int externalSize() {
        return message.externalSize(version);
    }

    @Override
    public boolean hasRecords() {
        if (message instanceof FetchResponse fetched) {
            return fetched.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(partition ->
                            partition.records() != null && partition.records().sizeInBytes() > 0);
        }
        if (message instanceof ShareFetchResponse fetched) {
            return fetched.responses().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .anyMatch(partition ->
                            partition.records() != null && partition.records().sizeInBytes() > 0);
        }
        return key == ApiKey.FETCH_SNAPSHOT || externalSize() > 0;
    }

    @Override
    public EncodedMessage encode(IntFunction<ByteBuffer> allocator) {
        ResponseHeader header = new ResponseHeader().correlationId(correlationId);
        return Encoder.frame(header, HeaderVersions.response(key, version), message, version, allocator);
    }
}
