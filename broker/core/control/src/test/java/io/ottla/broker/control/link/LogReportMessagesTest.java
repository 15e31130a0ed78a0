package io.ottla.broker.control.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.LogTrust;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.LogReportsRequest;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that reports of logs survive the way to the controller. */
final class LogReportMessagesTest {
    @ParameterizedTest
    @CsvSource({"SURE, 0", "UNSURE, 1", "SHORT, 2"})
    void theControllerReadsWhatTheBrokerHasSent(LogTrust trust, byte code) {
        LogSummary log = new LogSummary(1, trust, true, 90, 80, List.of(new EpochEntry(2, 10), new EpochEntry(5, 70)));
        ReportLogs sent = new ReportLogs(1, 33, List.of(new LogReport(new PartitionId(new Uuid(3, 4), 6), 7, log)));

        ByteBuffer bytes =
                Encoder.encode(LogReportMessages.call(sent, 1_000).body().apply(0), 0);
        LogReportsRequest request = LogReportsRequest.read(new WireReader(bytes), 0);

        assertThat(request.logs().getFirst().trust()).isEqualTo(code);
        assertThat(LogReportMessages.command(request)).isEqualTo(sent);
    }
}
