package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerEpochs;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.SessionChange;
import io.ottla.controller.decide.election.LogReport;
import java.util.List;
import java.util.Optional;

/**
 * Controller command: takes a broker's reports about its logs, for {@link ElectByLogs}. A report about a partition that
 * has changed meanwhile is dropped: the broker sends a new one when it sees the change.
 */
public record ReportLogs(int brokerId, long brokerEpoch, List<LogReport> reports) implements Command<ReportLogs.Done> {

    /** The controller has the reports. */
    public record Done() {}

    public ReportLogs {
        reports = List.copyOf(reports);
    }

    @Override
    public Decision<Done> decide(DecisionInput input) {
        Optional<ApiError> stale = BrokerEpochs.check(brokerId, brokerEpoch, input.image());
        if (stale.isPresent()) {
            return new Decision.Rejected<>(stale.get());
        }
        List<LogReport> current = reports.stream()
                .filter(report -> report.holdsIn(input.image().topics()))
                .toList();
        return Decision.of(List.of(), new Done(), new SessionChange.Reported(brokerEpoch, current));
    }
}
