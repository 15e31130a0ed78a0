package io.ottla.broker.api.group;

import io.ottla.broker.coordinator.group.consumer.InvalidRegexHeartbeat;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.regex.RegexQueue;
import io.ottla.broker.coordinator.regex.RegexSearch;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import io.ottla.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * ConsumerGroupHeartbeat, versions 0 and 1: members of the consumer protocol join a group, stay in it and leave it
 * (KIP-848). The group's coordinator answers. A regular expression in the request is compiled first, by the {@link
 * RegexQueue}.
 */
public final class ConsumerGroupHeartbeatHandler
        implements ApiHandler<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> {
    private final GroupRequests groups;
    private final ConsumerProtocol protocol;
    private final RegexQueue regexes;

    public ConsumerGroupHeartbeatHandler(GroupRequests groups, ConsumerProtocol protocol, RegexQueue regexes) {
        this.groups = groups;
        this.protocol = protocol;
        this.regexes = regexes;
    }

    @Override
    public ApiKey key() {
        return ApiKey.CONSUMER_GROUP_HEARTBEAT;
    }

    @Override
    public Permit<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> permit(
            RequestContext context, ConsumerGroupHeartbeatRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse> byRights(
            RequestContext context, ConsumerGroupHeartbeatRequest request) {
        return Permit.<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>group(
                        context, Operation.READ, request.groupId())
                .and(() -> Permit.of(
                        request.subscribedTopicNames() == null
                                || request.subscribedTopicNames().stream()
                                        .allMatch(name ->
                                                context.access().may(Operation.DESCRIBE, ResourceKind.TOPIC, name)),
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    }

    @Override
    public ErrorCode refusal(ConsumerGroupHeartbeatRequest request) {
        return protocol.refusal();
    }

    @Override
    public void handle(
            RequestContext context,
            ConsumerGroupHeartbeatRequest request,
            Responder<ConsumerGroupHeartbeatResponse> responder) {
        if (request.memberEpoch() < 0) {
            Departures.left(context, request.groupId(), null);
        } else if (request.memberEpoch() == 0) {
            Departures.joins(context, request.groupId());
        }
        var answering = new GroupRequests.Answering<>(
                ConsumerGroupHeartbeatResponse.class,
                error -> failed(error),
                ConsumerGroupHeartbeatResponse::errorMessage,
                responder::send);
        String regex = request.subscribedTopicRegex();
        if (regex == null || regex.isEmpty() || request.memberEpoch() < 0) {
            groups.ask(context, request.groupId(), request, answering);
        } else {
            checkAndAsk(context, request, answering);
        }
    }

    private void checkAndAsk(
            RequestContext context,
            ConsumerGroupHeartbeatRequest request,
            GroupRequests.Answering<ConsumerGroupHeartbeatResponse> answering) {
        String regex = request.subscribedTopicRegex();
        GroupCommand.Caller caller = GroupRequests.caller(context);
        regexes.submit(RegexSearch.of(caller.sender(), regex, List.of()), new RegexSearch.Listener() {
            @Override
            public void found(Map<String, RegexSearch.Found> byRegex) {
                RegexSearch.Found found = byRegex.get(regex);
                if (found.isValid()) {
                    groups.ask(context, request.groupId(), request, answering);
                } else {
                    var invalid = new InvalidRegexHeartbeat(
                            new GroupCommand.Request<>(caller, request),
                            found.failure().orElseThrow());
                    groups.ask(request.groupId(), invalid, answering);
                }
            }

            @Override
            public void dropped() {
                // Clients repeat the heartbeat after this error.
                answering
                        .send()
                        .accept(failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS)
                                .errorMessage("Too many regular expressions wait to be matched."));
            }
        });
    }

    @Override
    public Optional<ConsumerGroupHeartbeatResponse> failure(
            RequestContext context, ConsumerGroupHeartbeatRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static ConsumerGroupHeartbeatResponse failed(ErrorCode error) {
        return new ConsumerGroupHeartbeatResponse().errorCode(error.code());
    }
}
