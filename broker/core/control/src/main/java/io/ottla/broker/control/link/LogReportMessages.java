package io.ottla.broker.control.link;

import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.election.LogReport;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.LogTrust;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.LogReportsRequest;
import io.ottla.wire.message.LogReportsResponse;
import java.util.List;
import java.util.function.Consumer;

/** Converts between {@link ReportLogs} and the request LogReports. */
public final class LogReportMessages {
    /** The index is the code in the request. */
    private static final List<LogTrust> TRUST_CODES = List.of(LogTrust.SURE, LogTrust.UNSURE, LogTrust.SHORT);

    /** The empty field that marks {@link LogReport#isCatchingUp}. Release 1.4.0 ignores it. */
    private static final int CATCHING_UP_TAG = 15_000;

    private LogReportMessages() {}

    static PeerCall<Consumer<CommandReply<ReportLogs.Done>>> call(ReportLogs command, int timeoutMs) {
        LogReportsRequest request = new LogReportsRequest()
                .brokerId(command.brokerId())
                .brokerEpoch(command.brokerEpoch())
                .logs(command.reports().stream().map(LogReportMessages::entry).toList());
        return new PeerCall<>(
                ApiKey.LOG_REPORTS,
                ApiKey.LOG_REPORTS.versions(),
                version -> request,
                (in, version) -> {
                    short error = LogReportsResponse.read(in, version).errorCode();
                    return reply -> CommandMessages.tell(reply, error, new ReportLogs.Done());
                },
                timeoutMs);
    }

    private static LogReportsRequest.ReportedLog entry(LogReport report) {
        LogSummary log = report.log();
        return new LogReportsRequest.ReportedLog()
                .topicId(report.id().topicId())
                .partitionIndex(report.id().partition())
                .partitionEpoch(report.partitionEpoch())
                .trust((byte) TRUST_CODES.indexOf(log.trust()))
                .damaged(log.isDamaged())
                .unknownTaggedFields(
                        report.isCatchingUp() ? List.of(new RawTaggedField(CATCHING_UP_TAG, new byte[0])) : List.of())
                .logEndOffset(log.logEndOffset())
                .highWatermark(log.highWatermark())
                .epochs(log.epochs().stream()
                        .map(epoch -> new LogReportsRequest.ReportedEpoch()
                                .leaderEpoch(epoch.epoch())
                                .startOffset(epoch.startOffset()))
                        .toList());
    }

    /** The command for a request. An unknown code of trust counts as the lowest trust. */
    public static ReportLogs command(LogReportsRequest request) {
        List<LogReport> reports = request.logs().stream()
                .map(entry -> report(request.brokerId(), entry))
                .toList();
        return new ReportLogs(request.brokerId(), request.brokerEpoch(), reports);
    }

    private static LogReport report(int brokerId, LogReportsRequest.ReportedLog entry) {
        int code = Byte.toUnsignedInt(entry.trust());
        LogTrust trust = code < TRUST_CODES.size() ? TRUST_CODES.get(code) : LogTrust.SHORT;
        List<EpochEntry> epochs = entry.epochs().stream()
                .map(epoch -> new EpochEntry(epoch.leaderEpoch(), epoch.startOffset()))
                .toList();
        return new LogReport(
                new PartitionId(entry.topicId(), entry.partitionIndex()),
                entry.partitionEpoch(),
                new LogSummary(brokerId, trust, entry.damaged(), entry.logEndOffset(), entry.highWatermark(), epochs),
                entry.unknownTaggedFields().stream().anyMatch(field -> field.tag() == CATCHING_UP_TAG));
    }
}
