package io.ottla.broker.console;

import static io.ottla.broker.console.ActionsTest.assertAnswer;
import static io.ottla.broker.console.SendBackTest.offsetIn;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.api.Requests;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the console stores the bytes of a request, or of the record that it copies, and no others. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SentBytesTest {
    private static final String MESSAGES = "/api/topics/t/messages?";
    private static final int CRC_AT = 17;

    private Ottla broker;
    private InetSocketAddress address;
    private ConsoleUser user;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(ActionsTest.withConsole().build());
        Endpoint at = broker.endpoints().getFirst();
        address = new InetSocketAddress(at.host(), at.port());
        user = ConsoleUser.of(broker);
        Traffic.produce(broker);
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    /** Stores a record in which neither the key, the value nor the name of the first header is UTF-8. */
    private String produceOddRecord() throws IOException {
        ByteBuffer odd = ByteBuffer.wrap(new byte[] {(byte) 0xff, 0, '\r', '\n'});
        var headers =
                List.of(new RecordHeader("~", odd), new RecordHeader("", null), new RecordHeader("", odd.slice(0, 0)));
        ByteBuffer batch = new BatchBuilder()
                .append(System.currentTimeMillis(), odd, odd, headers)
                .build();
        batch.put(ISO_8859_1.decode(batch.duplicate()).toString().lastIndexOf('~'), (byte) 0xfe);
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(CRC_AT + Integer.BYTES));
        batch.putInt(CRC_AT, (int) crc.getValue());
        try (FrameClient client = new FrameClient(address)) {
            client.send(Calls.request(
                    ApiKey.PRODUCE,
                    Requests.PRODUCE,
                    1,
                    Requests.produceRequest(-1, "t", 0, new BufferRecords(batch))));
            var answer = Calls.response(client.read(), ApiKey.PRODUCE, Requests.PRODUCE, 1, ProduceResponse::read);
            return String.valueOf(answer.responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst()
                    .baseOffset());
        }
    }

    /** The stored bytes of the only record in the batch at this offset. */
    private byte[] recordAt(String offset) throws Exception {
        try (var client = new ClusterClient(new ClusterClient.Home(1, address, new LongAdder()))) {
            var source = new LedPartition(Fetches.topic(client, "t").topicId(), new TopicPartition("t", 0), 1);
            ByteBuffer batch = Fetches.read(client, source, Long.parseLong(offset), 1);
            byte[] record = new byte[RecordBatch.at(batch, batch.position()).sizeInBytes() - RecordBatch.HEADER_SIZE];
            batch.get(batch.position() + RecordBatch.HEADER_SIZE, record);
            return record;
        }
    }

    @Test
    void aMessageThatIsSentAgainHasTheSameBytes() throws Exception {
        String offset = produceOddRecord();

        var sent = user.post(MESSAGES + "again=0:" + offset, "");

        assertThat(recordAt(offsetIn(sent))).isEqualTo(recordAt(offset));
    }

    @Test
    void aRecordThatIsSentBackHasTheSameBytes() throws Exception {
        String offset = produceOddRecord();
        var letter = user.post(MESSAGES + SendBackTest.headers("t", "0", offset) + "&tombstone", "");

        var sent = user.post(MESSAGES + "back=0:" + offsetIn(letter), "");

        assertThat(recordAt(offsetIn(sent))).isEqualTo(recordAt(offset));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            header=a:%FF%00                | 'name':'a','value':{'bytes':2,'base64':'/wA='}
            header=a%253A:b:c              | 'name':'a%3A','value':{'bytes':3,'text':'b:c'}
            escapedHeader=a%253Ab:%25FF%3A | 'name':'a:b','value':{'bytes':2,'base64':'/zo='}
            escapedHeader=a                | 'name':'a','value':null
            escapedHeader=a:               | 'name':'a','value':{'bytes':0,'text':''}
            """)
    void aHeaderHasTheBytesOfItsParameter(String query, String header) throws Exception {
        var sent = user.post(MESSAGES + query, "");

        assertAnswer(user.get(MESSAGES + "offset=" + offsetIn(sent)), 200, header);
    }

    @ParameterizedTest
    @CsvSource({"header=%FF:b, must be UTF-8", "header=a:b&escapedHeader=c:d, not both"})
    void headersThatCannotBeStoredAsGivenAreRefused(String query, String reason) throws Exception {
        assertAnswer(user.post(MESSAGES + query, ""), 400, reason);
    }
}
