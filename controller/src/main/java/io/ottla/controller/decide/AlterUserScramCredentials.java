package io.ottla.controller.decide;

import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.ScramMechanism;
import io.ottla.controller.image.SecurityImage;
import io.ottla.controller.image.SecurityImage.ScramUser;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import io.ottla.wire.record.metadata.RemoveUserScramCredentialRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Controller command: stores and deletes the SCRAM credentials of users (KIP-554). A request can change each user only
 * once. An error for one user does not affect other users. All successful changes become visible at once.
 *
 * @param removesTokens whether a user's delegation tokens go with its last password. In Kafka, they keep working
 */
public record AlterUserScramCredentials(List<Change> changes, boolean removesTokens)
        implements Command<Map<String, Optional<ApiError>>> {

    /** A change to the credential of a user for one mechanism. The mechanism may be unknown. */
    public sealed interface Change {
        ScramUser user();
    }

    public record Deletion(ScramUser user) implements Change {}

    /** @param saltedPassword must not be stored, since it is as good as the password */
    public record Upsertion(ScramUser user, int iterations, OctetString salt, OctetString saltedPassword)
            implements Change {}

    public AlterUserScramCredentials {
        changes = List.copyOf(changes);
    }

    public AlterUserScramCredentials(List<Change> changes) {
        this(changes, false);
    }

    /** The reply maps each user name to its error, empty for success, in the order of the changes. */
    @Override
    public Decision<Map<String, Optional<ApiError>>> decide(DecisionInput input) {
        if (changes.size() > Decision.ATOMIC_RECORDS_MAX) {
            return new Decision.Rejected<>(Decision.TOO_MANY_RECORDS);
        }
        Map<String, Optional<ApiError>> outcomes = new LinkedHashMap<>();
        Map<String, VersionedRecord> records = new LinkedHashMap<>();
        for (Change change : changes) {
            String name = change.user().name();
            if (records.remove(name) != null) {
                outcomes.put(
                        name,
                        refusal(
                                ErrorCode.DUPLICATE_RESOURCE,
                                "A user credential cannot be altered twice in the same request"));
            } else if (outcomes.getOrDefault(name, Optional.empty()).isEmpty()) {
                Optional<ApiError> refusal = refusalOf(change, input);
                outcomes.put(name, refusal);
                if (refusal.isEmpty()) {
                    records.put(name, record(change));
                }
            }
        }
        List<VersionedRecord> all = new ArrayList<>(records.values());
        if (removesTokens) {
            SecurityImage before = input.image().security();
            Set<String> removed = changes.stream()
                    .filter(change -> change instanceof Deletion
                            && records.containsKey(change.user().name()))
                    .map(Change::user)
                    .filter(user -> isLastPassword(user, before))
                    .map(user -> "User:" + user.name())
                    .collect(Collectors.toSet());
            before.tokens().entrySet().stream()
                    .filter(token -> removed.contains(token.getValue().owner()))
                    // Too many tokens must not keep a user from being removed.
                    .limit(Decision.ATOMIC_RECORDS_MAX - records.size())
                    .forEach(token ->
                            all.add(new VersionedRecord(new RemoveDelegationTokenRecord().tokenId(token.getKey()), 0)));
        }
        return Decision.ifRoom(List.copyOf(all), outcomes, false, input);
    }

    private static boolean isLastPassword(ScramUser user, SecurityImage image) {
        return Stream.of(ScramMechanism.values())
                .map(mechanism -> new ScramUser(mechanism.type(), user.name()))
                .noneMatch(other -> !other.equals(user) && image.scram().containsKey(other));
    }

    private static VersionedRecord record(Change change) {
        ScramUser user = change.user();
        return new VersionedRecord(
                switch (change) {
                    case Deletion deletion ->
                        new RemoveUserScramCredentialRecord().name(user.name()).mechanism(user.mechanism());
                    case Upsertion upsertion ->
                        ScramMechanism.of(user.mechanism())
                                .orElseThrow()
                                .credential(upsertion.salt(), upsertion.saltedPassword(), upsertion.iterations())
                                .toRecord(user);
                },
                0);
    }

    private static Optional<ApiError> refusalOf(Change change, DecisionInput input) {
        ScramUser user = change.user();
        if (!input.version().hasScram()) {
            return refusal(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "The cluster's metadata.version has no SCRAM credentials; raise it with kafka-features");
        }
        if (user.name().isEmpty()) {
            return refusal(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Username must not be empty");
        }
        if (ScramMechanism.of(user.mechanism()).isEmpty()) {
            return refusal(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
        }
        return switch (change) {
            case Deletion deletion ->
                input.image().security().scram().containsKey(user)
                        ? Optional.empty()
                        : refusal(
                                ErrorCode.RESOURCE_NOT_FOUND,
                                "Attempt to delete a user credential that does not exist");
            case Upsertion upsertion -> refusalOf(upsertion);
        };
    }

    private static Optional<ApiError> refusalOf(Upsertion upsertion) {
        if (upsertion.iterations() < ScramMechanism.ITERATIONS_MIN) {
            return refusal(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "Too few iterations, " + ScramMechanism.ITERATIONS_MIN + " is the least");
        }
        if (upsertion.iterations() > ScramMechanism.ITERATIONS_MAX) {
            return refusal(
                    ErrorCode.UNACCEPTABLE_CREDENTIAL,
                    "Too many iterations, " + ScramMechanism.ITERATIONS_MAX + " is the most");
        }
        return upsertion.saltedPassword().isEmpty()
                ? refusal(ErrorCode.UNACCEPTABLE_CREDENTIAL, "The salted password must not be empty")
                : Optional.empty();
    }

    private static Optional<ApiError> refusal(ErrorCode code, String message) {
        return Optional.of(new ApiError(code, message));
    }
}
