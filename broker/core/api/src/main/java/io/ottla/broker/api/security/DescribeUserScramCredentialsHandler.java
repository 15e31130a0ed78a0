package io.ottla.broker.api.security;

import io.ottla.broker.api.DuplicateNames;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.SecurityImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeUserScramCredentialsRequest;
import io.ottla.wire.message.DescribeUserScramCredentialsResponse;
import io.ottla.wire.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.ottla.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * DescribeUserScramCredentials, version 0 (KIP-554): returns the mechanism and iterations of users' credentials, but
 * nothing that is secret.
 */
public final class DescribeUserScramCredentialsHandler
        implements ApiHandler<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> {
    private final Supplier<ClusterImage> images;

    public DescribeUserScramCredentialsHandler(Supplier<ClusterImage> images) {
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS;
    }

    @Override
    public Permit<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> permit(
            RequestContext context, DescribeUserScramCredentialsRequest request) {
        return Permit.cluster(context, Operation.DESCRIBE);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeUserScramCredentialsRequest request,
            Responder<DescribeUserScramCredentialsResponse> responder) {
        SortedMap<String, List<CredentialInfo>> credentials =
                credentials(images.get().security());
        List<DescribeUserScramCredentialsResult> results = new ArrayList<>();
        DuplicateNames<String> users = new DuplicateNames<>();
        if (request.users() == null || request.users().isEmpty()) {
            credentials.keySet().forEach(users::add);
        } else {
            request.users().forEach(user -> users.add(user.name()));
        }
        users.once().forEach(user -> results.add(described(user, credentials.get(user))));
        users.repeated()
                .forEach(user -> results.add(failed(
                        user,
                        ErrorCode.DUPLICATE_RESOURCE,
                        "Cannot describe SCRAM credentials for the same user twice in a single request: " + user)));
        responder.send(new DescribeUserScramCredentialsResponse().results(results));
    }

    /** The credentials of all users. One pass is much faster than a search for each user. */
    private static SortedMap<String, List<CredentialInfo>> credentials(SecurityImage security) {
        SortedMap<String, List<CredentialInfo>> byUser = new TreeMap<>();
        security.scram()
                .forEach((key, credential) -> byUser.computeIfAbsent(key.name(), user -> new ArrayList<>())
                        .add(new CredentialInfo().mechanism(key.mechanism()).iterations(credential.iterations())));
        return byUser;
    }

    /** @param credentials null when the user has none */
    private static DescribeUserScramCredentialsResult described(String user, List<CredentialInfo> credentials) {
        return credentials == null
                ? failed(
                        user,
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "Attempt to describe a user credential that does not exist: " + user)
                : new DescribeUserScramCredentialsResult().user(user).credentialInfos(credentials);
    }

    private static DescribeUserScramCredentialsResult failed(String user, ErrorCode error, String message) {
        return new DescribeUserScramCredentialsResult()
                .user(user)
                .errorCode(error.code())
                .errorMessage(message);
    }

    @Override
    public Optional<DescribeUserScramCredentialsResponse> failure(
            RequestContext context, DescribeUserScramCredentialsRequest request, ErrorCode error) {
        return Optional.of(new DescribeUserScramCredentialsResponse()
                .errorCode(error.code())
                .errorMessage(null));
    }
}
