package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.ReplicaMoves;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.controller.configdef.TopicMirror.State;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests an idempotent producer that writes to a mirror during and after its promotion. */
class PromotedProducersTest {
    private final MirroredTopic topic = new MirroredTopic("delete");
    private final SimulatedBroker broker = topic.broker;

    private BatchBuilder batch(int sequence) {
        return Records.builder(broker.nowMs(), "value").producer(7, (short) 0, sequence);
    }

    private void copy(int sequence) {
        ByteBuffer bytes = batch(sequence).build();
        RecordBatch.at(bytes, 0).stampBaseOffset(end());
        topic.onShard((partition, turn) -> partition.log().stage(bytes, AppendOrigin.MIRROR, 0, turn.nowMs()));
    }

    private ErrorCode send(int sequence) {
        return send(broker, sequence);
    }

    private ErrorCode send(SimulatedBroker to, int sequence) {
        var request = Requests.produceRequest(-1, MirroredTopic.NAME, 0, Records.records(batch(sequence)));
        var answer = to.call(new Requests(to).produce, Requests.PRODUCE, request);
        return ErrorCode.forCode(
                answer.responses().getFirst().partitionResponses().getFirst().errorCode());
    }

    private long end() {
        return topic.partition().log().logEndOffset();
    }

    @Test
    void aLaterBatchDoesNotOvertakeOneThatWasHeld() {
        topic.moveTo(State.PROMOTING);
        assertThat(send(3)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        broker.advance(60_000);
        assertThat(send(3)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(send(4)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        topic.moveTo(State.PROMOTED);

        assertThat(send(5)).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(List.of(send(3), send(4), send(5))).containsOnly(ErrorCode.NONE);
        assertThat(end()).isEqualTo(3);
    }

    @Test
    void aBatchThatWentToTheSourceAfterACancelHoldsUpNoOther() {
        topic.moveTo(State.PROMOTING);
        send(3);
        topic.moveTo(State.COPYING);
        copy(3);
        broker.advance(60_000);
        topic.moveTo(State.PROMOTED);

        assertThat(send(4)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aProducerWithACopiedIdLosesNoRecordAfterAMoveToAnotherFolder() {
        copy(0);
        topic.moveTo(State.PROMOTED);
        Path target = SimulatedBroker.DIRS.get(1
                - SimulatedBroker.DIRS.indexOf(topic.partition().log().folder().getParent()));
        var order = new ReplicaMoves.Order(topic.partition().name(), target.toString());
        broker.service.moves().order(List.of(order), codes -> {});
        broker.advance(1_000);
        assertThat(topic.partition().log().folder().getParent()).isEqualTo(target);

        assertThat(send(0)).isEqualTo(ErrorCode.NONE);
        assertThat(end()).isEqualTo(2);
    }

    @Test
    void aProducerWithACopiedIdLosesNoRecordAfterARestart() {
        copy(0);
        topic.moveTo(State.PROMOTED);
        broker.advance(1_000);
        broker.stop();
        SimulatedBroker again = broker.startAgain(broker.disk.afterKill());

        assertThat(send(again, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(again.partition(MirroredTopic.NAME, 0).log().logEndOffset()).isEqualTo(2);
    }
}
