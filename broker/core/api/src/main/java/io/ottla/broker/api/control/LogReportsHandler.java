package io.ottla.broker.api.control;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.control.link.LogReportMessages;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.LogReportsRequest;
import io.ottla.wire.message.LogReportsResponse;
import java.util.Optional;

/**
 * LogReports, version 0: a broker describes its logs of partitions that have no leader. Kafka lacks this API. Offered on
 * the controllers' listener.
 */
final class LogReportsHandler implements ApiHandler<LogReportsRequest, LogReportsResponse> {
    private final ActiveController controller;

    LogReportsHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.LOG_REPORTS;
    }

    @Override
    public Permit<LogReportsRequest, LogReportsResponse> permit(RequestContext context, LogReportsRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(RequestContext context, LogReportsRequest request, Responder<LogReportsResponse> responder) {
        controller.submit(
                LogReportMessages.command(request),
                new ControllerAnswer<>(responder, taken -> response(ErrorCode.NONE), error -> response(error.code())));
    }

    private static LogReportsResponse response(ErrorCode error) {
        return new LogReportsResponse().errorCode(error.code());
    }

    @Override
    public Optional<LogReportsResponse> failure(RequestContext context, LogReportsRequest request, ErrorCode error) {
        return Optional.of(response(error));
    }
}
