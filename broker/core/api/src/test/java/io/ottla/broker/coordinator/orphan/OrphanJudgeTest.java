package io.ottla.broker.coordinator.orphan;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.TransactionBroker;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.security.acl.GivenRights;
import io.ottla.controller.access.ResourceKind;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.InitProducerIdRequest;
import io.ottla.wire.message.InitProducerIdResponse;
import io.ottla.wire.message.ListTransactionsRequest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A broker answers other brokers' questions about a producer that has no transaction. */
class OrphanJudgeTest {

    private final TransactionBroker transactions = new TransactionBroker();
    private final InitProducerIdResponse producer = transactions.broker.call(
            transactions.init,
            5,
            new InitProducerIdRequest().transactionalId("id").transactionTimeoutMs(60_000));

    private ListTransactionsRequest question(int leaderEpoch, boolean isRepeated) {
        var writer = new ProducerIdAndEpoch(producer.producerId(), producer.producerEpoch());
        return OrphanField.request(
                List.of(new Question(new TopicPartition("accounts", 0), leaderEpoch, writer, 0, isRepeated)));
    }

    private Optional<Answers> ask(ListTransactionsRequest request) {
        return OrphanField.answersIn(transactions.broker.call(transactions.list, 2, request));
    }

    private String state() {
        return transactions
                .broker
                .call(transactions.list, 2, new ListTransactionsRequest())
                .transactionStates()
                .getFirst()
                .transactionState();
    }

    @Test
    void onlyARepeatedQuestionFencesTheProducer() {
        assertThat(ask(question(0, false))).contains(new Answers(List.of(0, 1, 2), List.of(Verdict.DISOWNED)));
        assertThat(state()).isEqualTo("Empty");
        assertThat(ask(question(0, true)).orElseThrow().verdicts()).containsExactly(Verdict.ABORT);
        assertThat(state()).isEqualTo("CompleteAbort");
    }

    @Test
    void aLeaderOfAnotherEpochFencesNoProducer() {
        assertThat(ask(question(7, true)).orElseThrow().verdicts()).containsExactly(Verdict.UNSURE);
        assertThat(state()).isEqualTo("Empty");
    }

    @Test
    void aQuestionNeedsTheRightOfABroker() {
        GivenRights rights = new GivenRights();
        rights.deny(ResourceKind.CLUSTER_NAME);
        assertThat(transactions.list.permit(Calls.context(2, rights), question(0, true)))
                .isEqualTo(new Permit.Refused<>(ErrorCode.CLUSTER_AUTHORIZATION_FAILED));
    }

    @Test
    void aMalformedQuestionGetsNoVerdict() {
        RawTaggedField whole = question(0, true).unknownTaggedFields().getFirst();
        var cut = new RawTaggedField(whole.tag(), new byte[] {0, 1, 'a', 0});
        assertThat(ask(new ListTransactionsRequest().unknownTaggedFields(List.of(cut))))
                .isEmpty();
    }
}
