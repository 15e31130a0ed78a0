package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.orphan.OrphanField;
import io.ottla.broker.coordinator.orphan.OrphanJudge;
import io.ottla.broker.coordinator.orphan.Question;
import io.ottla.broker.coordinator.regex.RegexQueue;
import io.ottla.broker.coordinator.regex.RegexSearch;
import io.ottla.broker.coordinator.runtime.Listing;
import io.ottla.broker.coordinator.transaction.TransactionCoordinators;
import io.ottla.broker.coordinator.transaction.TransactionFilter;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListTransactionsRequest;
import io.ottla.wire.message.ListTransactionsResponse;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * ListTransactions, versions 0 to 2: lists the transactional ids that this broker coordinates (KIP-664, KIP-994,
 * KIP-1152). Filters are states, producer ids, a duration, and a pattern for the whole transactional id. The {@link
 * RegexQueue} matches the pattern against the ids that have passed the other filters.
 *
 * <p>Other brokers use this API to ask about transactions that are open for long: see {@link OrphanField}.
 */
public final class ListTransactionsHandler implements ApiHandler<ListTransactionsRequest, ListTransactionsResponse> {
    private final TransactionCoordinators transactions;
    private final Supplier<ClusterImage> images;
    private final RegexQueue regexes;

    public ListTransactionsHandler(
            TransactionCoordinators transactions, Supplier<ClusterImage> images, RegexQueue regexes) {
        this.transactions = transactions;
        this.images = images;
        this.regexes = regexes;
    }

    @Override
    public ApiKey key() {
        return ApiKey.LIST_TRANSACTIONS;
    }

    /** {@link #list} checks the right to each transactional id. */
    @Override
    public Permit<ListTransactionsRequest, ListTransactionsResponse> permit(
            RequestContext context, ListTransactionsRequest request) {
        return OrphanField.questionsIn(request).isPresent()
                ? Permit.cluster(context, Operation.CLUSTER_ACTION)
                : Permit.whole();
    }

    @Override
    public void handle(
            RequestContext context, ListTransactionsRequest request, Responder<ListTransactionsResponse> responder) {
        Optional<List<Question>> questions = OrphanField.questionsIn(request);
        if (questions.isEmpty()) {
            list(context, request, responder);
            return;
        }
        OrphanJudge.answer(
                transactions,
                images.get(),
                questions.get(),
                answers -> responder.send(
                        answers.map(OrphanField::response).orElse(failed(ErrorCode.COORDINATOR_NOT_AVAILABLE))));
    }

    private void list(
            RequestContext context, ListTransactionsRequest request, Responder<ListTransactionsResponse> responder) {
        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        List<String> unknown = new ArrayList<>();
        for (String name : new LinkedHashSet<>(request.stateFilters())) {
            TransactionState.named(name).ifPresentOrElse(states::add, () -> unknown.add(name));
        }
        TransactionFilter filter = new TransactionFilter(
                new LinkedHashSet<>(request.producerIdFilters()),
                request.stateFilters().isEmpty() ? Optional.empty() : Optional.of(states),
                request.durationFilter());
        String pattern = request.transactionalIdPattern();
        Consumer<ListTransactionsResponse> whenListed = pattern == null || pattern.isEmpty()
                ? responder::send
                : listed -> sendMatching(context, pattern, listed, responder);
        transactions.list(
                filter,
                id -> context.access().sees(Operation.DESCRIBE, ResourceKind.TRANSACTIONAL_ID, id),
                context.access(),
                new Listing.Ending<>(
                        listed -> whenListed.accept(new ListTransactionsResponse()
                                .unknownStateFilters(unknown)
                                .transactionStates(listed)),
                        error -> whenListed.accept(failed(error)),
                        responder::fail));
    }

    /** An invalid pattern is reported even if a coordinator has failed. */
    private void sendMatching(
            RequestContext context,
            String pattern,
            ListTransactionsResponse listed,
            Responder<ListTransactionsResponse> responder) {
        List<String> ids = listed.transactionStates().stream()
                .map(ListTransactionsResponse.TransactionState::transactionalId)
                .toList();
        regexes.submit(RegexSearch.of(context.sender(), pattern, ids), new RegexSearch.Listener() {
            @Override
            public void found(Map<String, RegexSearch.Found> byRegex) {
                RegexSearch.Found found = byRegex.get(pattern);
                responder.send(
                        found.isValid() ? only(found.names(), listed) : failed(ErrorCode.INVALID_REGULAR_EXPRESSION));
            }

            @Override
            public void dropped() {
                // Clients repeat the request after this error.
                responder.send(failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS));
            }
        });
    }

    private static ListTransactionsResponse only(Set<String> ids, ListTransactionsResponse listed) {
        return listed.transactionStates(listed.transactionStates().stream()
                .filter(state -> ids.contains(state.transactionalId()))
                .toList());
    }

    @Override
    public Optional<ListTransactionsResponse> failure(
            RequestContext context, ListTransactionsRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static ListTransactionsResponse failed(ErrorCode error) {
        return new ListTransactionsResponse().errorCode(error.code());
    }
}
