package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.object.ObjectBody;
import io.ottla.storage.remote.IndexKind;
import io.ottla.storage.remote.RemoteCatalog;
import io.ottla.storage.remote.RemotePartition;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/** A topic on a broker with tiered storage. Unless a method names another, it means partition 0. */
final class TieredTopic {
    static final String NAME = "t";

    /** Gives each batch an entry in the offset index. Four batches make a piece. */
    private static final String FILLER = "b".repeat(4_200);

    static final int BATCH_BYTES = Records.batch(0, "a", FILLER).sizeInBytes();

    final SimulatedBroker broker;
    final RemoteSide remote;
    final Requests requests;
    final Uuid id;

    TieredTopic() {
        this(1);
    }

    TieredTopic(int shards) {
        broker = SimulatedBroker.start(shards, RemoteSide.SETTINGS);
        remote = new RemoteSide(broker);
        requests = new Requests(broker);
        id = broker.createTopic(NAME, 2);
    }

    PartitionLog log() {
        return broker.partition(NAME, 0).log();
    }

    /** Appends a closed segment of batches with two records each. */
    void addSegment(int batches) {
        for (int i = 0; i < batches; i++) {
            requests.append(NAME, 0, Records.batch(broker.nowMs(), "a", FILLER));
        }
        roll();
    }

    void roll() {
        log().roll(broker.nowMs());
    }

    void move() {
        remote.moveClosed(NAME, 0);
    }

    static FetchRequest from(long offset) {
        return Requests.fetchRequest(NAME, Requests.at(0, offset));
    }

    FetchResponse.PartitionData fetch(FetchRequest request) {
        return Requests.only(await(requests.sendFetch(request)));
    }

    <R extends ApiMessage> R await(Answered<R> answer) {
        remote.work();
        for (int step = 0; step < 50 && !answer.isAnswered(); step++) {
            broker.advanceByOneStep(100);
            remote.work();
        }
        return answer.response();
    }

    ErrorCode errorAt(long offset) {
        return ErrorCode.forCode(fetch(from(offset).maxWaitMs(1_500)).errorCode());
    }

    /** Reads until a fetch brings nothing, and returns the offset reached. Checks that no offset is left out. */
    long readFrom(long offset) {
        List<RecordBatch> batches = Records.batches(fetch(from(offset)).records());
        long next = offset;
        for (RecordBatch batch : batches) {
            assertThat(batch.isCrcValid()).isTrue();
            assertThat(next).isBetween(batch.baseOffset(), batch.lastOffset());
            next = batch.nextOffset();
        }
        return batches.isEmpty() ? next : readFrom(next);
    }

    RemoteSegment segment(int number) throws IOException {
        return remote.bucket
                .list(new RemotePartition(NAME, id, 0), RemoteCatalog.EMPTY)
                .catalog()
                .segments()
                .get(number);
    }

    void flipInLog(int position) throws IOException {
        remote.disk.flipBit(RemoteSide.ROOT.resolve(remote.bucket.keys().log(segment(0))), 8L * position + 3);
    }

    void flipInIndex(int number, IndexKind kind, int position) throws IOException {
        RemoteSegment segment = segment(number);
        remote.disk.flipBit(
                RemoteSide.ROOT.resolve(remote.bucket.keys().indexes(segment)),
                8L * (segment.indexes().get(kind).position() + position) + 1);
    }

    /** Mends the checksum of an index. Its damage then goes unnoticed, as in the uploads of Aiven's plug-in. */
    void hideDamage(int number, IndexKind kind) throws IOException {
        String key = remote.bucket.keys().indexes(segment(number));
        RemoteSegment.Place place = segment(number).indexes().get(kind);
        byte[] joined = remote.bucket.store().find(key).orElseThrow();
        CRC32C crc = new CRC32C();
        crc.update(joined, place.position(), place.sizeBytes());
        ByteBuffer.wrap(joined).putInt(place.position() - Integer.BYTES, (int) crc.getValue());
        remote.bucket.store().put(key, ObjectBody.of(joined));
    }
}
