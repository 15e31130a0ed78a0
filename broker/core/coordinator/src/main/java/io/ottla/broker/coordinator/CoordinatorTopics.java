package io.ottla.broker.coordinator;

/** The internal topics of the three kinds of coordinators. */
public record CoordinatorTopics(
        InternalTopicCreation ofGroups, InternalTopicCreation ofTransactions, InternalTopicCreation ofShares) {}
