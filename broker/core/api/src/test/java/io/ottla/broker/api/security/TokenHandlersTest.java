package io.ottla.broker.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.DecidingController;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.security.acl.AclAuthorizer;
import io.ottla.controller.CommandReply;
import io.ottla.controller.access.AccessPolicy;
import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.DelegationTokenKeys;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.CreateAcls;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.CreateDelegationTokenRequest;
import io.ottla.wire.message.CreateDelegationTokenRequest.CreatableRenewers;
import io.ottla.wire.message.CreateDelegationTokenResponse;
import io.ottla.wire.message.DescribeDelegationTokenRequest;
import io.ottla.wire.message.DescribeDelegationTokenRequest.DescribeDelegationTokenOwner;
import io.ottla.wire.message.DescribeDelegationTokenResponse;
import io.ottla.wire.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import io.ottla.wire.message.ExpireDelegationTokenRequest;
import io.ottla.wire.message.ExpireDelegationTokenResponse;
import io.ottla.wire.message.RenewDelegationTokenRequest;
import io.ottla.wire.message.RenewDelegationTokenResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which clients may use the APIs for delegation tokens, and which tokens they see. */
class TokenHandlersTest {
    private static final Principal ALICE = new Principal("User", "alice");
    private static final Principal BOB = new Principal("User", "bob");
    private static final Principal CAROL = new Principal("User", "carol");

    private final BrokerConfigs configs = BrokerConfigs.of(Map.of("delegation.token.secret.key", "key"));
    private final DecidingController controller = new DecidingController(configs);
    private final AclAuthorizer authorizer = new AclAuthorizer(new AccessPolicy(Set.of(), false), controller::image);

    @BeforeEach
    void theAclsAreKnown() {
        authorizer.aclsAreLoaded();
    }

    private <Q extends ApiMessage, R extends ApiMessage> R call(
            ApiHandler<Q, R> handler, Principal client, Q request, Calls.ResponseReader<R> reader) {
        int version = handler.versions().highest();
        RequestContext any = Calls.context(version);
        Access access = authorizer.accessOf(client, any.connection(), handler.key());
        return Calls.call(
                handler,
                new RequestContext(
                        any.connection(),
                        client,
                        any.apiVersion(),
                        any.correlationId(),
                        any.clientId(),
                        any.requestBytes(),
                        any.receivedAtMs(),
                        access),
                request,
                reader);
    }

    private CreateDelegationTokenResponse create(Principal client, CreateDelegationTokenRequest request) {
        return call(new CreateDelegationTokenHandler(controller), client, request, CreateDelegationTokenResponse::read);
    }

    private static CreateDelegationTokenRequest ownedBy(Principal owner) {
        return new CreateDelegationTokenRequest()
                .ownerPrincipalType(owner.type())
                .ownerPrincipalName(owner.name());
    }

    private static CreateDelegationTokenRequest renewedBy(String type, String name) {
        return new CreateDelegationTokenRequest()
                .renewers(List.of(new CreatableRenewers().principalType(type).principalName(name)));
    }

    private DescribeDelegationTokenResponse describe(Principal client, DescribeDelegationTokenRequest request) {
        return call(
                new DescribeDelegationTokenHandler(controller::image, DelegationTokenKeys.key(configs)),
                client,
                request,
                DescribeDelegationTokenResponse::read);
    }

    private List<String> seenBy(Principal client) {
        return describe(client, new DescribeDelegationTokenRequest().owners(null)).tokens().stream()
                .map(DescribedDelegationToken::tokenId)
                .toList();
    }

    private void allow(Principal client, Operation operation, ResourceKind kind, String name) {
        // The pattern type 3 stands for a literal name.
        controller.submit(
                new CreateAcls(List.of(
                        new Acl(kind.code(), name, (byte) 3, client.toString(), "*", operation.code(), Acl.ALLOW))),
                new CommandReply<>() {
                    @Override
                    public void done(List<Optional<ApiError>> outcomes) {
                        assertThat(outcomes).containsExactly(Optional.empty());
                    }

                    @Override
                    public void refused(ApiError error) {
                        throw new AssertionError(error);
                    }
                });
    }

    @Test
    void aTokenIsDescribedAsItWasCreated() {
        CreateDelegationTokenResponse created = create(ALICE, renewedBy("User", "bob"));

        DescribedDelegationToken described = describe(BOB, new DescribeDelegationTokenRequest().owners(null))
                .tokens()
                .getFirst();

        assertThat(created.errorCode()).isZero();
        assertThat(created.tokenRequesterPrincipalName()).isEqualTo("alice");
        assertThat(described.tokenId()).isEqualTo(created.tokenId());
        assertThat(described.hmac()).isEqualTo(created.hmac());
        assertThat(described.principalName()).isEqualTo("alice");
        assertThat(described.tokenRequesterPrincipalName()).isEqualTo("alice");
        assertThat(described.renewers().getFirst().principalName()).isEqualTo("bob");
        assertThat(described.maxTimestamp()).isEqualTo(created.maxTimestampMs());
    }

    @Test
    void clientsWithoutALoginOfTheirOwnAreRefused() {
        short refused = ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code();
        // The second client has logged in with a delegation token.
        for (Principal client : List.of(Principal.ANONYMOUS, new Principal("User", "alice", true))) {
            assertThat(create(client, ownedBy(BOB)).errorCode()).isEqualTo(refused);
            assertThat(create(client, ownedBy(BOB)).principalName()).isEqualTo("bob");
            assertThat(describe(client, new DescribeDelegationTokenRequest()).errorCode())
                    .isEqualTo(refused);
            assertThat(call(
                                    new RenewDelegationTokenHandler(controller),
                                    client,
                                    new RenewDelegationTokenRequest(),
                                    RenewDelegationTokenResponse::read)
                            .errorCode())
                    .isEqualTo(refused);
            assertThat(call(
                                    new ExpireDelegationTokenHandler(controller),
                                    client,
                                    new ExpireDelegationTokenRequest(),
                                    ExpireDelegationTokenResponse::read)
                            .errorCode())
                    .isEqualTo(refused);
        }
    }

    @Test
    void aTokenForAnotherUserNeedsARight() {
        assertThat(create(ALICE, ownedBy(BOB)).errorCode())
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code());

        allow(ALICE, Operation.CREATE_TOKENS, ResourceKind.USER, "User:bob");

        assertThat(create(ALICE, ownedBy(BOB)).errorCode()).isZero();
        assertThat(create(ALICE, ownedBy(CAROL)).errorCode())
                .isEqualTo(ErrorCode.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code());
    }

    @Test
    void othersSeeATokenOnlyWithARight() {
        String first = create(ALICE, new CreateDelegationTokenRequest()).tokenId();
        String second = create(ALICE, new CreateDelegationTokenRequest()).tokenId();
        assertThat(seenBy(ALICE)).containsExactlyInAnyOrder(first, second);
        assertThat(seenBy(BOB)).isEmpty();

        allow(BOB, Operation.DESCRIBE, ResourceKind.DELEGATION_TOKEN, first);
        allow(CAROL, Operation.DESCRIBE_TOKENS, ResourceKind.USER, "User:alice");

        assertThat(seenBy(BOB)).containsExactly(first);
        assertThat(seenBy(CAROL)).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void onlyTheTokensOfTheNamedOwnersAreListed() {
        create(ALICE, new CreateDelegationTokenRequest());
        DescribeDelegationTokenOwner bob =
                new DescribeDelegationTokenOwner().principalType("User").principalName("bob");

        assertThat(describe(ALICE, new DescribeDelegationTokenRequest().owners(List.of(bob)))
                        .tokens())
                .isEmpty();
        assertThat(describe(ALICE, new DescribeDelegationTokenRequest().owners(List.of()))
                        .tokens())
                .isEmpty();
    }

    @Test
    void onlyPrincipalsOfTypeUserMayOwnOrRenewTokens() {
        short refused = ErrorCode.INVALID_PRINCIPAL_TYPE.code();
        assertThat(create(ALICE, renewedBy("Group", "g")).errorCode()).isEqualTo(refused);
        allow(ALICE, Operation.CREATE_TOKENS, ResourceKind.USER, "Group:g");
        assertThat(create(ALICE, ownedBy(new Principal("Group", "g"))).errorCode())
                .isEqualTo(refused);
    }
}
